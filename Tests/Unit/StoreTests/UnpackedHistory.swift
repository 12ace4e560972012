import GRDB
import Ledger
import LedgerSchema
import Primitives
import Wire

@testable import Store

/// Gives a chain's file the tables `read` and `placement` of 0.6.0 in place of its runs.
func unpackHistory(of path: String) throws {
    let queue = try DatabaseQueue(path: path)
    try queue.write { db in
        try db.execute(
            sql: """
                CREATE TABLE read (
                    device, start, end, wh, kind, entry, row, PRIMARY KEY (device, start)
                ) WITHOUT ROWID;
                CREATE TABLE placement (
                    project, vintage, offset, length, device, start, entry,
                    PRIMARY KEY (project, vintage, offset)) WITHOUT ROWID
                """)
        let access = ChainAccess(db)
        try db.direct("SELECT readings FROM reading_run").all { row in
            let run = try ReadingRun(row.bytes(0))
            for reading in (0..<run.rows.count).map({ run[$0] }) {
                let window = reading.window
                try access.run(
                    "INSERT INTO read VALUES (?, ?, ?, ?, ?, ?, ?)",
                    [
                        window.device.sql, window.start.sql, window.end.sql, window.energy.rawValue,
                        window.kind.rawValue, reading.entry.sql, reading.row,
                    ])
            }
        }
        for row in try Row.fetchAll(db, sql: "SELECT DISTINCT project, vintage FROM placement_run")
        {
            let series = SeriesID(project: PoolID(row[0] as UInt64), vintage: row[1])
            for one in try Array(access.placements(of: series)) {
                try access.run(
                    "INSERT INTO placement VALUES (?, ?, ?, ?, ?, ?, ?)",
                    [
                        series.project.sql, series.vintage, one.offset, one.length, one.device,
                        one.start.sql, one.entry.sql,
                    ])
            }
        }
        try db.execute(
            sql: """
                DROP TABLE reading_run; DROP TABLE placement_run; DROP TABLE placement_group;
                DELETE FROM grdb_migrations
                WHERE identifier IN ('readings by period', 'tables of runs', 'readings as runs')
                """)
    }
    try queue.close()
}
