import Foundation
import GRDB
import Ledger
import LedgerSchema
import Merkle
import Primitives
import Wire

/// Read models that can be added up.
extension ChainAccess {
    /// A device's reads neither overlap nor lack any of its energy, which the state has by days.
    ///
    /// - Returns: where to go on; nil at the end.
    func checkDevice(after last: Int64) throws -> Int64? {
        let statement = try db.cachedStatement(
            sql: """
                SELECT device, wh, reads FROM device_total WHERE device > ? ORDER BY device LIMIT 1
                """)
        guard let row = try Row.fetchOne(statement, arguments: [last]) else { return nil }
        let device: Int64 = row[0]
        let total = (energy: unsigned(row[1]), reads: unsigned(row[2]))

        var sum = (energy: UInt64(0), reads: UInt64(0))
        var end: Int64 = 0
        let rows: ReadingCursor = readings(of: DeviceID(unsigned(device)), .oldestFirst)
        while let read = try rows.next()?.window {
            let start: Int64 = read.start.sql
            guard start >= end else { throw StoreError.damaged("reads of D\(device)") }
            end = read.end.sql
            guard start < end else { throw StoreError.damaged("reads of D\(device)") }
            sum = (sum.energy &+ read.energy.rawValue, sum.reads + 1)
        }
        let id = unsigned(device)
        let days = try leaves(
            from: StateKey(.deviceMonth, id), upTo: StateKey(.deviceMonth, id, .max), limit: .max
        ).reduce(UInt64(0)) { sum, leaf in
            let month = try decode(ProtoDeviceMonthValue.self, leaf.value, leaf.key)
            return sum &+ month.dayWattHours.reduce(0, &+)
        }
        // Reads from before a snapshot are not here; their energy is.
        let isWhole = try base() == nil
        guard sum.reads == total.reads, total.energy == days,
            isWhole ? sum.energy == days : sum.energy <= days
        else { throw StoreError.damaged("reads of D\(device)") }
        return device
    }

    /// Energy is placed on a series' axis without a gap, up to what was issued.
    func checkSeries(after key: StateKey, offset: UInt64) throws -> ChainCheck.Place {
        let from = offset > 0 ? key : StateKey(.series, key.word0, key.word1 &+ 1)
        guard
            let leaf = try first(atOrAfter: from, upTo: StateKey(.series, .max, .max))
        else { return .totals }
        let series = leaf.key.series
        let name = "DREC\(series.project.rawValue)-\(series.vintage)"
        let issued = try decode(ProtoSeriesValue.self, leaf.value, leaf.key).issuedWattHours
        let limit: Int = 8 * PlacementRun.capacity
        let rows: [PlacementRow] = try Array(
            placements(of: series, in: offset..<UInt64.max).prefix(limit))
        // Of a chain that began with a snapshot the first placements are not here.
        let begins = try offset > 0 || base() == nil
        var end = begins ? offset : rows.first?.offset ?? issued
        for row in rows {
            guard row.offset == end else { throw StoreError.damaged("energy of \(name)") }
            end = row.end
        }
        if rows.count == limit { return .series(after: leaf.key, offset: end) }
        guard end == issued else { throw StoreError.damaged("energy of \(name)") }
        return .series(after: leaf.key, offset: 0)
    }

    /// What pages and `/v1/totals` show.
    func checkTotals(next: ChainCheck.Place) throws -> ChainCheck.Place {
        var sums: [String: UInt64] = ["transactions": try frontier().size]
        sums["reads"] = try Int64.fetchOne(
            db, sql: "SELECT ifnull(sum(reads), 0) FROM device_total"
        ).map { unsigned($0) }
        for (_, value) in try allSeries() {
            sums["issued", default: 0] &+= value.issuedWattHours
            for total in StatusTotal.all { sums[total.name, default: 0] &+= value[total.status] }
        }
        for row in try Row.fetchAll(db, sql: "SELECT name, value FROM total") {
            let name: String = row[0]
            guard unsigned(row[1]) == sums[name] ?? 0 else {
                throw StoreError.damaged("the total of \(name)")
            }
        }
        return next
    }
}
