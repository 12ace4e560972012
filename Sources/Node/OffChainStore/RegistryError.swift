import Foundation
package import GRDB
import GRDBSQLite

/// Why the registry cannot do its work.
package enum RegistryError: Error, Equatable, Sendable {
    /// No room on the disk. Nothing was written; it may work later.
    case full
    /// Another process has the file. Nothing was written; it may work later.
    case locked
    /// A newer program wrote the file; this one does not know all that is in it.
    case newer
    /// The system cannot read or write the file, in its own words: most often a failing disk.
    case unreadable(String)
    /// Whatever else SQLite says.
    case sqlite(code: Int, message: String)

    /// Whether the same may work later.
    package var isTemporary: Bool {
        switch self {
        case .full, .locked: true
        case .newer, .unreadable, .sqlite: false
        }
    }

    /// A failure that SQLite reported.
    ///
    /// - Parameter systemError: what the system said to SQLite, as an `errno`; 0 where that is not
    ///   known.
    package init(_ error: DatabaseError, systemError: Int32 = 0) {
        switch (error.resultCode, systemError) {
        case (.SQLITE_FULL, _), (.SQLITE_IOERR, ENOSPC), (.SQLITE_IOERR, EDQUOT): self = .full
        case (.SQLITE_BUSY, _), (.SQLITE_LOCKED, _): self = .locked
        case (.SQLITE_IOERR, 1...), (.SQLITE_CANTOPEN, 1...):
            self = .unreadable(String(cString: strerror(systemError)))
        default:
            self = .sqlite(
                code: Int(error.extendedResultCode.rawValue), message: error.message ?? "")
        }
    }
}

extension Database {
    /// Runs a body, and translates what SQLite reports while the connection still knows why.
    ///
    /// - Throws: ``RegistryError``; what the body throws.
    func explaining<Result>(_ body: () throws -> Result) throws -> Result {
        do {
            return try body()
        } catch let error as DatabaseError {
            throw RegistryError(
                error, systemError: sqliteConnection.map { sqlite3_system_errno($0) } ?? 0)
        }
    }
}

extension RegistryError: CustomStringConvertible {
    package var description: String {
        switch self {
        case .full: "the disk is full"
        case .locked: "another process holds registry.sqlite or documents.sqlite"
        case .newer: "the file was written by a newer version of drec: install that one again"
        case .unreadable(let reason):
            "the profile database cannot be read or written: \(reason); "
                + "check the disk, then start again"
        case .sqlite(let code, let message): "SQLite error \(code): \(message)"
        }
    }
}
