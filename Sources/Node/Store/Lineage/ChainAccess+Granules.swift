import GRDB
import Ledger
package import LedgerSchema
package import Primitives
import Wire

extension ChainAccess {
    /// What the EACs that a range touches are made of, in the order of the axis.
    package func granules(of range: DRECRange, limit: Int) throws -> [GranuleRecord] {
        let size = WattHours.perDREC * WattHours.drecsPerEAC
        let issued = try series(range.series)?.issuedWattHours ?? 0
        guard range.energy.lowerBound < issued else { return [] }
        let first = range.energy.lowerBound / size * size
        let last = (min(issued, range.energy.upperBound) + size - 1) / size * size

        var times: [LogIndex: Timestamp] = [:]
        var found: [GranuleRecord] = []
        for row in try Array(placements(of: range.series, in: first..<last).prefix(limit)) {
            let entry: LogIndex = row.entry
            if times[entry] == nil {
                times[entry] = try transaction(at: entry).map { Timestamp($0.receipt.time) }
            }
            found += GranuleRecord.granules(
                of: range.series, offset: row.offset, length: row.length,
                at: times[entry] ?? Timestamp(0))
        }
        let eacs = first / size + 1...max(first / size + 1, last / size)
        let table: PlacementCursor.Table = try currentTable(of: range.series)
        let runs: [CertificateRecord] = try certificates(of: range, limit: .max)
        return try found.filter { eacs.contains($0.eac) }.prefix(limit).map { granule in
            var granule = granule
            let start = (granule.eac - 1) * size + granule.offset
            granule.reading = try reading(
                covering: start..<start + granule.wattHours, of: range.series, in: table)
            if let eac = DRECRange(series: range.series, eacs: granule.eac...granule.eac) {
                granule.serial = runs.lazy.compactMap { $0.numbers(within: eac) }.first?.lowerBound
            }
            return granule
        }
    }

    /// Nil unless one reading backs all of the energy.
    private func reading(
        covering energy: Range<UInt64>, of series: SeriesID, in table: PlacementCursor.Table
    ) throws -> ReadWindow? {
        guard let row = try placements(of: series, in: energy, table).next(),
            let source = try source(row, within: energy),
            source.share.rawValue == energy.count
        else { return nil }
        return source.read
    }

    /// What units of an offer cost by the policy in force.
    package func quote(
        of offer: LogIndex, units: UInt64, at time: Timestamp
    ) throws -> QuoteRecord? {
        guard let value = try message(ProtoOfferValue.self, for: .offer(offer)),
            (1...value.units).contains(units)
        else { return nil }
        let (gross, overflow) = value.terms.price.multipliedReportingOverflow(by: units)
        guard !overflow else { return nil }
        let supply = try message(ProtoSupplyValue.self, for: .supply) ?? .init()
        return QuoteRecord(
            units: units,
            settlement: try routePolicy(at: time).settlement(
                of: gross, supply: supply.founded - supply.burnt))
    }

    /// Each programme as it is latest, ascending.
    package func programmes() throws -> [ProgrammeRecord] {
        let leaves = try leaves(
            from: StateKey(.programme), upTo: StateKey(.programme, .max, .max), limit: 10_000)
        var latest: [UInt64: ProgrammeRecord] = [:]
        for leaf in leaves {
            latest[leaf.key.word0] = ProgrammeRecord(
                number: leaf.key.word0, effective: Timestamp(leaf.key.word1),
                value: try decode(ProtoProgramme.self, leaf.value, leaf.key))
        }
        return try latest.values.sorted { $0.number < $1.number }.map { programme in
            var programme: ProgrammeRecord = programme
            programme.rate = try rate(in: programme.value.currency)
            return programme
        }
    }
}
