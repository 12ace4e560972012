import GRDB
import Ledger
package import LedgerSchema
package import Primitives
import Wire

/// Chooses the D-RECs that stand for false readings.
///
/// A pooled D-REC may hold a few false watt-hours among many honest ones. So a recall takes only
/// as many D-RECs of each series as the false energy makes, those with the largest share first.
extension ChainAccess {
    /// D-RECs that each hold the same false energy.
    private struct Share {
        let range: DRECRange
        var wattHours: UInt64
    }

    package func scope(of readings: FalseReadings, at time: Timestamp) throws -> RecallScope {
        let places: [DRECRange] = try places(of: Array(readings.devices.devices))
        var chosen: [DRECRange] = []
        for (series, places) in Dictionary(grouping: places, by: \.series) {
            guard let whole = try drecs(of: series, issuedBefore: readings.document) else {
                continue
            }
            let energy: [Range<UInt64>] = try places.compactMap(whole.intersection).flatMap {
                try self.energy(
                    in: $0, from: readings.devices.devices.map(\.rawValue)
                ) {
                    readings.period.contains($0.start.rawValue)
                }
            }
            chosen += try choose(among: Self.shares(of: energy, in: series), readings, at: time)
        }
        return try scope(of: chosen.merged) { _ in true }
    }

    /// - Parameter energy: ascending.
    private static func shares(of energy: [Range<UInt64>], in series: SeriesID) -> [Share] {
        let unit: UInt64 = WattHours.perDREC
        var shares: [Share] = []
        for var rest in energy {
            while !rest.isEmpty {
                let each: UInt64 = min(UInt64(rest.count), unit - rest.lowerBound % unit)
                let length: UInt64 = each == unit ? UInt64(rest.count) / unit * unit : each
                let taken: Range<UInt64> = rest.lowerBound..<rest.lowerBound + length
                rest = taken.upperBound..<rest.upperBound
                guard let range = DRECRange(series: series, touching: taken) else { continue }
                if shares.last?.range == range {
                    shares[shares.count - 1].wattHours += each
                } else {
                    shares.append(Share(range: range, wattHours: each))
                }
            }
        }
        return shares
    }

    /// Earlier recalls of these devices count towards the amount. Those of other devices only make
    /// their D-RECs unavailable. Nothing after the case counts, since the producer knew of it then.
    private func choose(among shares: [Share], _ readings: FalseReadings, at time: Timestamp) throws
        -> [DRECRange]
    {
        let marks: RecallReader = RecallReader(self, at: time)
        let standing: StandingReader = StandingReader(self, at: time)
        let opened: UInt64 = try readings.document.flatMap(document)?.time ?? .max
        var others: [LogIndex: ProtoRecallValue] = [:]
        var falseWattHours: UInt64 = 0
        var recalledBefore: UInt64 = 0
        var free: [Share] = []
        for share in shares {
            for lot in try lots(meeting: share.range) {
                if lot.entry < readings.document ?? LogIndex(.max), try standing.isWithdrawn(lot) {
                    continue
                }
                guard let part = lot.range.intersection(share.range) else { continue }
                falseWattHours += part.count * share.wattHours
                if let entry = lot.recall, try marks.isRecalled(lot) {
                    if others[entry] == nil { others[entry] = try recall(entry) }
                    if let other = others[entry], other.marked <= opened,
                        other.terms.document != readings.document?.rawValue
                    {
                        let devices: DeviceRanges = .init(kept: other.terms.devices)
                        if devices.overlaps(readings.devices) { recalledBefore += part.count }
                        continue
                    }
                }
                free.append(Share(range: part, wattHours: share.wattHours))
            }
        }
        let needed: UInt64 = (falseWattHours + WattHours.perDREC - 1) / WattHours.perDREC
        return free.sorted { ($1.wattHours, $0.range) < ($0.wattHours, $1.range) }.map(\.range)
            .first(kilowattHours: needed - min(needed, recalledBefore))
    }
}
