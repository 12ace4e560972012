import GRDB
import Ledger
import LedgerSchema
import Primitives
import Wire

/// Totals of the D-RECs that do not count as certified.
///
/// Withdrawn D-RECs accumulate, so they are tallied. Frozen ones are the exception and are counted
/// from the holes, at the cost of the lots in them.
extension ChainAccess {
    func faults(of id: SeriesID, _ value: ProtoSeriesValue) throws -> FaultTotals {
        var faults = try frozenTotals(of: id, value)
        guard value.retired > 0 else { return faults }
        let statement = try db.cachedStatement(
            sql: "SELECT value FROM tally WHERE topic = ? AND key = ?")
        statement.setUncheckedArguments([
            Tally.withdrawnBySeries.rawValue, Int64(bitPattern: id.tallyKey),
        ])
        faults.withdrawn = unsigned(try Int64.fetchOne(statement) ?? 0)
        return faults
    }

    /// By the country's code as a number.
    func faultsByCountry() throws -> [UInt64: FaultTotals] {
        var totals: [UInt64: FaultTotals] = [:]
        for (country, count) in try sums(.withdrawnByCountry) {
            totals[country, default: FaultTotals()].withdrawn = count
        }
        for id in try frozenSeries() {
            let frozen = try frozenTotals(of: id, try series(id) ?? ProtoSeriesValue())
            totals[try countryKey(of: id.project), default: FaultTotals()].add(frozen)
        }
        return totals
    }

    /// The series that have holes, or may have recalled D-RECs.
    func frozenSeries() throws -> [SeriesID] {
        try Set(seriesWithHoles() + seriesWithRecalls()).sorted()
    }

    func seriesWithHoles() throws -> [SeriesID] {
        var found: [SeriesID] = []
        var from = StateKey(.frozen)
        while let leaf = try first(atOrAfter: from, upTo: StateKey(.frozen, .max, .max, .max)) {
            found.append(leaf.key.series)
            from = .frozen(leaf.key.series, offset: .max)
        }
        return found
    }

    func countryKey(of project: PoolID) throws -> UInt64 {
        let value = try message(ProtoProjectValue.self, for: .project(project))
        return value.flatMap { CountryCode($0.country)?.word } ?? 0
    }

    private func frozenTotals(of id: SeriesID, _ value: ProtoSeriesValue) throws -> FaultTotals {
        var totals = FaultTotals()
        let recalled: [DRECRange] = try recalled(in: id)
        guard value.frozenWattHours > 0 || !recalled.isEmpty else { return totals }
        let issued = value.issuedWattHours
        let holes = try holes(of: id, within: 0..<issued)
        let open = issued - issued % WattHours.perDREC..<issued
        totals.frozenOpenWattHours = holes.reduce(0) { $0 + UInt64($1.clamped(to: open).count) }
        let reader = StandingReader(self, at: Timestamp(0))
        // Two holes may touch the same D-REC.
        for range in (holes.compactMap { DRECRange(series: id, touching: $0) } + recalled).merged {
            for lot in try lots(meeting: range) where try !reader.isWithdrawn(lot) {
                totals.frozen[lot.status] += lot.range.intersection(range)?.count ?? 0
            }
        }
        return totals
    }
}

extension SeriesID {
    /// A year has at most four digits.
    var tallyKey: UInt64 { project.rawValue << 16 | UInt64(vintage) }
}
