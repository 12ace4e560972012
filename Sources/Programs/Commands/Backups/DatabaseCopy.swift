import Client
import Foundation
import GRDBSQLite
import Primitives

/// Copies SQLite databases that another process is writing.
enum DatabaseCopy {
    private static let busyMilliseconds: Int32 = 60_000

    /// Writes one consistent state of a database to a new private file, and checks that file.
    ///
    /// - Returns: the source's fault; nil if the copy is good.
    /// - Throws: if the source is intact, and the copy cannot be written.
    static func make(of source: String, at target: String) throws -> String? {
        guard FileManager.default.fileExists(atPath: source) else { return "it is missing" }
        // SQLite takes an empty file for a new database. A sender's file starts like that.
        if !source.contains(SentReadings.marker),
            (try? run("SELECT name FROM sqlite_master", on: source) == nil) == true
        {
            return "it is empty"
        }
        do {
            try copy(source, to: target)
            guard let fault = try firstFault(of: target) else { return nil }
            throw ClientFailure.failed("the copy of \(source) is damaged: \(fault)")
        } catch let failure {
            let fault: String?
            do { fault = try firstFault(of: source) } catch { return "\(error)" }
            guard let fault else { throw failure }
            // SQLite joins its complaints about all pages into one text, below a heading.
            return fault.split(separator: "\n").prefix(2).last.map(String.init) ?? fault
        }
    }

    /// The network that a chain's file names; nil if it cannot be read.
    static func network(ofChain path: String) -> Digest? {
        let sql: String = "SELECT lower(hex(value)) FROM meta WHERE name = 'network'"
        return (try? run(sql, on: path)).flatMap { Digest(hex: $0) }
    }

    static func height(ofChain path: String) -> UInt64 {
        (try? run("SELECT max(height) FROM block", on: path)).flatMap { UInt64($0) } ?? 0
    }

    private static func copy(_ source: String, to target: String) throws {
        let file = try BackupFile.create(target)
        if source.hasSuffix("/documents.sqlite") {
            try copyInSteps(source, to: target)
        } else {
            _ = try run("VACUUM INTO '\(target.escaping(["'": "''"]))'", on: source)
        }
        try file.synchronize()
    }

    private static func firstFault(of path: String) throws -> String? {
        try run("PRAGMA integrity_check(\(Int32.max))", on: path) { line in
            // SQLite 3.40 reports NULL in every row of a table whose key is not its first
            // columns. Released files have one such table.
            line != "ok" && !line.hasPrefix("NULL value in withdrawn.")
        }
    }

    /// A reader blocks the writers of a file without a write-ahead log, and this one may be large.
    ///
    /// Writers get their turn between the steps. SQLite then starts over, so the steps grow.
    private static func copyInSteps(_ source: String, to target: String) throws {
        var input: OpaquePointer?
        var output: OpaquePointer?
        defer {
            sqlite3_close(input)
            sqlite3_close(output)
        }
        guard sqlite3_open_v2(source, &input, SQLITE_OPEN_READWRITE, nil) == SQLITE_OK,
            sqlite3_busy_timeout(input, busyMilliseconds) == SQLITE_OK,
            sqlite3_open_v2(target, &output, SQLITE_OPEN_READWRITE, nil) == SQLITE_OK,
            // The caller syncs the copy, when the source is no longer locked.
            sqlite3_exec(output, "PRAGMA synchronous = OFF", nil, nil, nil) == SQLITE_OK,
            let backup = sqlite3_backup_init(output, "main", input, "main")
        else { throw ClientFailure.failed("cannot back up \(source): it cannot be opened") }
        defer { sqlite3_backup_finish(backup) }
        var pages: Int32 = 4_096
        var remaining: Int32 = .max
        var status: Int32 = sqlite3_backup_step(backup, pages)
        while status == SQLITE_OK {
            if sqlite3_backup_remaining(backup) >= remaining {
                pages = Int32(clamping: Int(pages) * 2)
            }
            remaining = sqlite3_backup_remaining(backup)
            status = sqlite3_backup_step(backup, pages)
        }
        guard status == SQLITE_DONE else {
            throw ClientFailure.failed(
                "cannot back up \(source): \(String(cString: sqlite3_errstr(status)))")
        }
    }

    /// SQLite's first complaint about a file; nil if it has none, or cannot check the file now.
    static func damage(of path: String) -> String? {
        do {
            return try run("PRAGMA quick_check(1)", on: path) { $0 != "ok" }?.singleLine
        } catch {
            return ["malformed", "not a database"].first { "\(error)".contains($0) }
                .map { "SQLite reports \"\($0)\"" }
        }
    }

    /// - Returns: the first line of the statement's result that is wanted.
    private static func run(
        _ sql: String, on path: String, isWanted: (String) -> Bool = { _ in true }
    ) throws -> String? {
        var (database, statement): (OpaquePointer?, OpaquePointer?) = (nil, nil)
        defer {
            sqlite3_finalize(statement)
            sqlite3_close(database)
        }
        // Write access lets SQLite roll back a journal that a kill has left. The chain has a
        // write-ahead log instead, which is left as it is.
        let flags = path.hasSuffix("/chain.sqlite") ? SQLITE_OPEN_READONLY : SQLITE_OPEN_READWRITE
        if sqlite3_open_v2(path, &database, flags, nil) == SQLITE_OK,
            sqlite3_busy_timeout(database, busyMilliseconds) == SQLITE_OK,
            sqlite3_prepare_v2(database, sql, -1, &statement, nil) == SQLITE_OK
        {
            var status = sqlite3_step(statement)
            while status == SQLITE_ROW {
                let line = sqlite3_column_text(statement, 0).map { String(cString: $0) } ?? ""
                if isWanted(line) { return line }
                status = sqlite3_step(statement)
            }
            if status == SQLITE_DONE { return nil }
        }
        throw ClientFailure.failed(
            "SQLite reports \"\(String(cString: sqlite3_errmsg(database)))\" for \(path)")
    }
}
