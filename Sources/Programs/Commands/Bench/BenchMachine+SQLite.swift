import Client
import Foundation
import GRDBSQLite

/// SQLite by itself, without any of the ledger's work.
extension BenchMachine {
    /// Inserts one daily reading for each device, with a synced commit for every 5,000.
    static func insertsPerSecond(_ devices: Int, in folder: String) throws -> Double {
        try withDatabase(folder + "/plain.sqlite") { database in
            let schema = """
                PRAGMA journal_mode = WAL; PRAGMA synchronous = FULL;
                CREATE TABLE read (
                    device, start, end, wh, kind, entry, row, PRIMARY KEY (device, start)
                ) WITHOUT ROWID
                """
            guard sqlite3_exec(database, schema, nil, nil, nil) == SQLITE_OK else { return nil }
            var insert: OpaquePointer?
            defer { sqlite3_finalize(insert) }
            let sql = "INSERT INTO read VALUES (?1, 1672531200, 1672617600, ?1 % 9000, 1, 9, ?1)"
            var isDone = sqlite3_prepare_v2(database, sql, -1, &insert, nil) == SQLITE_OK
            let time = seconds {
                for first in stride(from: 0, to: devices, by: 5_000) where isDone {
                    sqlite3_exec(database, "BEGIN", nil, nil, nil)
                    for device in first..<min(devices, first + 5_000) {
                        sqlite3_bind_int64(insert, 1, Int64(device))
                        isDone = isDone && sqlite3_step(insert) == SQLITE_DONE
                        sqlite3_reset(insert)
                    }
                    isDone = isDone && sqlite3_exec(database, "COMMIT", nil, nil, nil) == SQLITE_OK
                }
            }
            return isDone ? Double(devices) / time : nil
        }
    }

    /// The number of rows of a table that another process is writing. A lock would make that
    /// process fail, so none is taken, and reading may fail during a write.
    static func count(_ table: String, in path: String) -> Int? {
        let name = path.addingPercentEncoding(withAllowedCharacters: .urlPathAllowed) ?? path
        return try? withDatabase("file:\(name)?immutable=1") { database in
            var select: OpaquePointer?
            defer { sqlite3_finalize(select) }
            let sql = "SELECT count(*) FROM \(table)"
            guard sqlite3_prepare_v2(database, sql, -1, &select, nil) == SQLITE_OK,
                sqlite3_step(select) == SQLITE_ROW
            else { return nil }
            return Int(sqlite3_column_int64(select, 0))
        }
    }

    /// - Parameter body: returns nil if SQLite has failed.
    private static func withDatabase<Value>(_ path: String, _ body: (OpaquePointer?) -> Value?)
        throws -> Value
    {
        var database: OpaquePointer?
        defer { sqlite3_close(database) }
        let flags = SQLITE_OPEN_READWRITE | SQLITE_OPEN_CREATE | SQLITE_OPEN_URI
        guard sqlite3_open_v2(path, &database, flags, nil) == SQLITE_OK, let value = body(database)
        else { throw ClientFailure.failed("\(path): \(String(cString: sqlite3_errmsg(database)))") }
        return value
    }
}
