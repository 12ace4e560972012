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
        var count: UInt64 = 0
        for (_, window) in withdrawal.windows where window.start < window.end {
            let place: [any DatabaseValueConvertible] = [
                window.device.sql, Int64(window.start.rawValue),
            ]
            try run(
                """
                INSERT INTO withdrawn SELECT \(ReadTable.columns), ?3 FROM read
                WHERE \(ReadTable.key)
                """, StatementArguments(place + [withdrawal.entry.sql]))
            try run("DELETE FROM read WHERE \(ReadTable.key)", StatementArguments(place))
            // A read from before a snapshot is not here, its energy is counted all the same.
            let held = UInt64(db.changesCount)
            try run(
                """
                DELETE FROM read_period
                WHERE device = ?1 AND period = ?2 / \(ReadTable.periodSeconds) AND NOT EXISTS (
                    SELECT 1 FROM read WHERE period = read_period.period AND device = ?1)
                """, StatementArguments(place))
            let sum = devices[window.device] ?? (0, 0)
            devices[window.device] = (sum.wh &- window.energy.rawValue, sum.reads &- held)
            count += held
        }
        try add(devices)
        totals.add("reads", 0 &- count)
        for placement in withdrawal.placements {
            // A device below 0 says that its read is among those that were taken back.
            try run(
                """
                UPDATE placement SET device = -device
                WHERE project = ?1 AND vintage = ?2 AND offset = ?3
                """,
                [
                    placement.series.project.sql, Int64(placement.series.vintage),
                    Int64(bitPattern: placement.offset),
                ])
        }
        for issue in withdrawal.filled {
            try run(
                "INSERT INTO placement VALUES (?1, ?2, ?3, ?4, 0, 0, ?5)",
                [
                    Int64(issue.project), Int64(issue.vintage), Int64(bitPattern: issue.offset),
                    Int64(issue.length), index.sql,
                ])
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
            let current = """
                \(ReadTable.ofDevice) AND \(ReadTable.starts(by: "?2")) AND end = ?2 AND entry = ?3
                \(ReadTable.latestFirst)
                """
            let withdrawn = """
                withdrawn WHERE device = ?1 AND start < ?2 AND end = ?2 AND entry = ?3
                ORDER BY start DESC
                """
            for source in [current, withdrawn] {
                let found = try Row.fetchOne(
                    db, sql: "SELECT \(ReadTable.columns) FROM \(source) LIMIT 1",
                    arguments: [row.device.sql, row.end.sql, entry.sql])
                if let found { return readRecord(found).window }
            }
        }
        // A counter's first value has no window of its own.
        return ReadWindow(
            device: row.device, start: isWhole ? row.start : row.end, end: row.end,
            energy: isWhole ? row.energy : .zero, kind: row.kind)
    }
}
