import Foundation
import GRDB
import GRDBSQLite

/// The chain's files on the disk.
extension ChainStore {
    /// Bytes of the chain's files, and what is free beside them; nil where the system does not say.
    package var diskUse: (chainBytes: UInt64, freeBytes: UInt64?) {
        let bytes = ["", "-wal"].reduce(UInt64(0)) { sum, suffix in
            let attributes = try? FileManager.default.attributesOfItem(atPath: pool.path + suffix)
            return sum + ((attributes?[.size] as? NSNumber)?.uint64Value ?? 0)
        }
        return (bytes, Self.freeBytes(at: pool.path))
    }

    static func freeBytes(at path: String) -> UInt64? {
        let system = try? FileManager.default.attributesOfFileSystem(forPath: path)
        return (system?[.systemFreeSize] as? NSNumber)?.uint64Value
    }

    /// Whether the file was renamed or deleted since it was opened: what is written now is gone
    /// when the node stops.
    ///
    /// - Throws: ``StoreError``.
    package func hasMoved() throws -> Bool {
        try mapping {
            pool.writeWithoutTransaction { db in
                var hasMoved: Int32 = 0
                sqlite3_file_control(
                    db.sqliteConnection, nil, SQLITE_FCNTL_HAS_MOVED, &hasMoved)
                return hasMoved != 0
            }
        }
    }

    /// Closes the file; every connection must be idle.
    ///
    /// Moves all that is in the write-ahead log into the file, so that the log goes and the file is
    /// the chain by itself. Where that cannot be done now, on a full disk or while another process
    /// reads, the log stays and belongs to the file.
    ///
    /// - Throws: ``StoreError``; the log is then as it was.
    package func close() throws {
        try mapping {
            let movesLog = pool.writeWithoutTransaction { db in
                db.sqliteConnection != nil && !db.configuration.readonly && !keepsLog(db)
            }
            if movesLog { try moveLog() }
            try pool.close()
        }
    }

    private func moveLog() throws {
        // The log goes with the last connection, if that is one that may write.
        pool.releaseMemory()
        do {
            try mapping { _ = try pool.writeWithoutTransaction { try $0.checkpoint(.truncate) } }
        } catch let error as StoreError where error.disposition == .retry {}
    }

    /// Leaves the write-ahead log as it is from now on, also when the file is closed.
    ///
    /// For a log that ends where a byte was changed: SQLite would drop what is behind it.
    ///
    /// - Throws: ``StoreError``.
    package func keepLog() throws {
        // Opening a file writes to a new log, which would damage a copy restored in its place.
        if wasOneFile { return try moveLog() }
        try mapping {
            try pool.writeWithoutTransaction { db in
                try db.execute(sql: "PRAGMA journal_size_limit = -1")
                var isKept: Int32 = 1
                sqlite3_file_control(
                    db.sqliteConnection, nil, SQLITE_FCNTL_PERSIST_WAL, &isKept)
            }
        }
    }

    static func hasLog(_ path: String) throws -> Bool {
        let log: String = URL(filePath: path).resolvingSymlinksInPath().path + "-wal"
        guard FileManager.default.fileExists(atPath: log) else { return false }
        return try (FileManager.default.attributesOfItem(atPath: log)[.size] as? NSNumber)?.intValue
            != 0
    }

    private func keepsLog(_ db: Database) -> Bool {
        // Asked, not set.
        var isKept: Int32 = -1
        sqlite3_file_control(db.sqliteConnection, nil, SQLITE_FCNTL_PERSIST_WAL, &isKept)
        return isKept == 1
    }
}
