import Foundation
import GRDB
import Ledger
package import LedgerSchema
package import Primitives
import Wire

extension ChainAccess {
    /// How much of a device's energy was issued and spent, by month.
    ///
    /// Placements are kept by the axis and not by device, so they are found through the entries
    /// that recorded the device's reads, and through the mints of those that were deferred. The
    /// newest entries come first, so that a limit leaves out the oldest.
    ///
    /// - Parameter first: the earliest month.
    package func issuance(
        of device: DeviceID, from first: CivilMonth, limits: IssuanceLimits = IssuanceLimits()
    ) throws -> IssuanceRecord {
        let entries = try Int64.fetchAll(
            db,
            sql: """
                SELECT DISTINCT entry FROM \(ReadTable.ofDevice) AND end > ?2
                ORDER BY entry DESC LIMIT ?3
                """, arguments: [device.sql, Int64(first.start.rawValue), limits.entries + 1]
        ).map { LogIndex(unsigned($0)) }
        var sum = IssuanceSum(isComplete: entries.count <= limits.entries)
        var seen: UInt64 = 0
        for entry in entries.prefix(limits.entries) {
            guard let placed = try energyPlaced(by: entry, isComplete: &sum.isComplete) else {
                continue
            }
            let (next, overflow) = seen.addingReportingOverflow(placed.count)
            guard !overflow, next <= limits.placements, sum.count < limits.own,
                sum.lots < limits.lots
            else {
                sum.isComplete = false
                break
            }
            seen = next
            for part in placed.parts {
                try add(
                    part, in: placed.table, of: device, from: first, lots: limits.lots, to: &sum)
            }
        }
        return sum.record
    }

    /// Where some reads' energy lies on axes.
    struct PlacedReads {
        /// `placement`, or `standing` for energy that attestors vouch for.
        var table = "placement"
        let count: UInt64
        let parts: [(series: SeriesID, offset: UInt64, length: UInt64)]
    }

    /// What an entry placed, and the mints of its reads; nil while they are not minted. Of
    /// verified energy what stands.
    func energyPlaced(by entry: LogIndex, isComplete: inout Bool) throws -> PlacedReads? {
        if let value = try message(ProtoVerificationValue.self, for: .verification(entry)) {
            let project = PoolID(value.project)
            return PlacedReads(
                table: "standing", count: UInt64(value.count),
                parts: value.standing.map {
                    (SeriesID(project: project, vintage: $0.vintage), $0.offset, $0.length)
                })
        }
        var placing: [LogIndex] = [entry]
        if let evidence = try evidence(entry)?.value {
            guard evidence.mintedAt > 0 else { return nil }
            placing = ([evidence.mintedAt - 1] + evidence.laterMints.map(\.entry)).map {
                LogIndex($0)
            }
        }
        var events: [ProtoEnergyPlaced] = []
        for index in placing {
            guard let transaction = try transaction(at: index) else {
                // From before the blocks that are here.
                isComplete = false
                continue
            }
            for case .energyPlaced(let placed)? in transaction.receipt.events.map(\.event) {
                events.append(placed)
            }
        }
        guard !events.isEmpty else { return nil }
        return PlacedReads(
            count: events.reduce(0) { $0 + UInt64($1.placementsCount) },
            parts: events.flatMap(\.issues).map {
                (
                    SeriesID(project: PoolID($0.project), vintage: $0.vintage), $0.offset,
                    $0.length
                )
            })
    }

    private func add(
        _ part: (series: SeriesID, offset: UInt64, length: UInt64), in table: String,
        of device: DeviceID, from first: CivilMonth, lots limit: Int, to sum: inout IssuanceSum
    ) throws {
        let series = part.series
        let rows = try Row.fetchCursor(
            db,
            sql: """
                SELECT offset, length, start FROM \(table)
                WHERE project = ? AND vintage = ? AND offset >= ? AND offset < ? AND device = ?
                    AND start >= ?
                ORDER BY offset
                """,
            arguments: [
                series.project.sql, Int64(series.vintage), Int64(bitPattern: part.offset),
                Int64(bitPattern: part.offset &+ part.length), device.sql,
                Int64(first.start.rawValue),
            ])
        let recalls: RecallReader? = try hasRecalls(in: series) ? recallsAsOfLastBlock() : nil
        var lot: LotRecord?
        while let row = try rows.next() {
            let start = unsigned(row[0])
            let place = start..<(start &+ unsigned(row[1]))
            let month = CivilMonth(Timestamp(unsigned(row[2])))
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
    /// Placements so far.
    private(set) var count = 0
    /// Lots that were looked up so far.
    var lots = 0
    private var months: [CivilMonth: IssuanceRecord.Month] = [:]

    init(isComplete: Bool) { self.isComplete = isComplete }

    mutating func add(
        _ month: CivilMonth, _ part: WritableKeyPath<IssuanceRecord.Month, UInt64>,
        _ wattHours: UInt64
    ) {
        if part == \.issued { count += 1 }
        months[month, default: IssuanceRecord.Month(month: month)][keyPath: part] += wattHours
    }

    var record: IssuanceRecord {
        IssuanceRecord(
            months: months.values.sorted { $0.month < $1.month }, isComplete: isComplete)
    }
}
