import GRDB
import Ledger
package import LedgerSchema
package import Primitives
import SwiftProtobuf
import Wire

/// Reads that were taken back: their windows are free, and where their energy lies stays known.
extension ChainAccess {
    func take(
        back withdrawal: Withdrawal, by index: LogIndex, totals: inout TotalChanges
    ) throws {
        var devices: [DeviceID: (wh: UInt64, reads: UInt64)] = [:]
        let windows: [ReadWindow] = withdrawal.windows.map { $1 }.filter { $0.start < $0.end }
        // A read from before a snapshot is not here, its energy is counted all the same.
        for window in windows {
            devices[window.device, default: (0, 0)].wh &-= window.energy.rawValue
        }
        let removed: [ReadRecord] = try removeReadings(windows)
        for reading in removed {
            let window: ReadWindow = reading.window
            try run(
                "INSERT INTO withdrawn VALUES (?, ?, ?, ?, ?, ?, ?, ?)",
                [
                    window.device.sql, window.start.sql, window.end.sql, window.energy.rawValue,
                    window.kind.rawValue, reading.entry.sql, reading.row, withdrawal.entry.sql,
                ])
            devices[window.device, default: (0, 0)].reads &-= 1
        }
        try add(devices)
        totals.add("reads", 0 &- UInt64(removed.count))
        try markWithdrawn(withdrawal.placements)
        for issue in withdrawal.filled {
            var writer: PlacementWriter = .init(
                SeriesID(project: PoolID(issue.project), vintage: issue.vintage), self)
            try writer.add(
                PlacementRow(
                    offset: issue.offset, length: issue.length, entry: index, device: 0,
                    start: Timestamp(0)))
            try writer.finish()
            totals.add("issued", issue.length)
        }
    }

    /// The read of a placement that was taken back; nil for energy that only completed a D-REC.
    func withdrawnRead(
        of device: Int64, placedBy entry: Int64, at start: Int64
    ) throws -> ReadRecord? {
        try Row.fetchOne(
            db,
            sql: """
                SELECT device, start, end, wh, kind, entry, row FROM withdrawn
                WHERE device = ? AND placed = ? AND start <= ? ORDER BY start DESC LIMIT 1
                """, arguments: [-device, entry, start]
        ).map { readRecord($0) }
    }

    /// The reads of an entry in the order of its rows, as the rules took them.
    ///
    /// - Parameter first: the row to begin with, from 0.
    package func reads(
        by entry: LogIndex, from first: Int, limit: Int
    ) throws -> [ReadRecord]? {
        guard let bytes = try transactionBytes(at: entry),
            let envelope = try? ProtoSignedTransaction(serializedBytes: bytes),
            let rows = envelope.reads.rows()
        else { return nil }
        return try rows.enumerated().dropFirst(first).prefix(limit).map { index, row in
            ReadRecord(
                window: try window(of: row, by: entry), entry: entry,
                row: UInt32(truncatingIfNeeded: index))
        }
    }

    /// A row tells its window, or the recorded read does that ends with it.
    private func window(of row: ReadRow, by entry: LogIndex) throws -> ReadWindow {
        let isWhole = row.kind != .aggregate && row.start.rawValue > 0
        if !isWhole {
            if let current = try readings(
                of: row.device, starting: 0..<row.end.rawValue, .latestFirst
            ).next(),
                current.window.end == row.end, current.entry == entry
            {
                return current.window
            }
            let withdrawn: Row? = try Row.fetchOne(
                db,
                sql: """
                    SELECT device, start, end, wh, kind, entry, row FROM withdrawn
                    WHERE device = ?1 AND start < ?2 AND end = ?2 AND entry = ?3
                    ORDER BY start DESC LIMIT 1
                    """, arguments: [row.device.sql, row.end.sql, entry.sql])
            if let withdrawn { return readRecord(withdrawn).window }
        }
        // A counter's first value has no window of its own.
        return ReadWindow(
            device: row.device, start: isWhole ? row.start : row.end, end: row.end,
            energy: isWhole ? row.energy : .zero, kind: row.kind)
    }
}
