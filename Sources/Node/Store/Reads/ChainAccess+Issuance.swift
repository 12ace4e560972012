import Foundation
import GRDB
import Ledger
package import LedgerSchema
package import Primitives
import Wire

extension ChainAccess {
    /// How much of a device's energy was issued and spent, by month.
    ///
    /// Issued energy is always complete. The limit on lots leaves out the oldest spending.
    ///
    /// - Parameter first: the earliest month.
    package func issuance(
        of device: DeviceID, from first: CivilMonth, limits: IssuanceLimits = IssuanceLimits()
    ) throws -> IssuanceRecord {
        var sum = IssuanceSum(isComplete: true)
        for place in try places(of: [device]).sorted(by: {
            ($0.series.vintage, $0) > ($1.series.vintage, $1)
        }) {
            let own: [PlacementRow] = try Array(
                placements(behind: place, from: [device.rawValue]).filter {
                    $0.start >= first.start
                })
            try add(own.reversed(), of: place.series, lots: limits.lots, to: &sum)
        }
        return sum.record
    }

    private func add(
        _ rows: [PlacementRow], of series: SeriesID, lots limit: Int, to sum: inout IssuanceSum
    ) throws {
        let recalls: RecallReader? = try hasRecalls(in: series) ? recallsAsOfLastBlock() : nil
        var lot: LotRecord?
        for row in rows {
            let place: Range<UInt64> = row.energy
            let month = CivilMonth(row.start)
            sum.add(month, \.issued, place.upperBound - place.lowerBound)
            var next = place.lowerBound
            while next < place.upperBound {
                if !(lot?.range.energy.contains(next) ?? false) {
                    guard sum.lots < limit else {
                        sum.isComplete = false
                        break
                    }
                    sum.lots += 1
                    lot = try self.lot(at: next, on: series)
                }
                // What has not completed a D-REC yet is in no lot.
                guard let energy = lot?.range.energy, let status = lot?.status else { break }
                let end = min(place.upperBound, energy.upperBound)
                if let lot, try recalls?.isRecalled(lot) == true {
                    sum.add(month, \.recalled, end - next)
                } else if status == .redeemed {
                    sum.add(month, \.redeemed, end - next)
                }
                if status == .retired { sum.add(month, \.retired, end - next) }
                next = end
            }
        }
    }

    /// The lot of a watt-hour.
    private func lot(at wattHour: UInt64, on series: SeriesID) throws -> LotRecord? {
        let serial = DRECSerial(wattHour / WattHours.perDREC + 1)
        guard let (first, value) = try lot(holding: serial, of: series) else { return nil }
        return lotRecord(.lot(series, first: first), value)
    }
}

/// Adds up by months.
private struct IssuanceSum {
    var isComplete: Bool

    /// Lots that were looked up so far.
    var lots = 0
    private var months: [CivilMonth: IssuanceRecord.Month] = [:]

    init(isComplete: Bool) { self.isComplete = isComplete }

    mutating func add(
        _ month: CivilMonth, _ part: WritableKeyPath<IssuanceRecord.Month, UInt64>,
        _ wattHours: UInt64
    ) {
        months[month, default: IssuanceRecord.Month(month: month)][keyPath: part] += wattHours
    }

    var record: IssuanceRecord {
        IssuanceRecord(
            months: months.values.sorted { $0.month < $1.month }, isComplete: isComplete)
    }
}
