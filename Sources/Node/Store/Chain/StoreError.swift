import Foundation
package import GRDB

/// What a caller does about a failure of the store.
package enum StoreDisposition: Sendable {
    /// Nothing was written; it may work later.
    case retry
    /// Nobody knows what was written, or what is there cannot be trusted: stop, start-up finds out.
    case stop
}

/// Why the store cannot do its work.
package enum StoreError: Error, Equatable, Sendable {
    /// No room on the disk.
    case full
    /// A migration was not started, since it needs this much free space.
    case noSpaceToMigrate(megabytes: UInt64)
    /// Another process has the file.
    case locked
    /// The file belongs to another network than the genesis document.
    case otherNetwork
    /// The votes at the path are not those of the key.
    case otherKey(String)
    /// There is no chain at the path; `init` creates one, `run` does not.
    case missing(String)
    /// There is a chain at the path already.
    case exists(String)
    /// A newer program wrote the file; this one would not keep all of its tables.
    case newer
    /// Contents that contradict themselves.
    case damaged(String)
    /// The system cannot read or write the file, in its own words: most often a failing disk. What
    /// was written before is whole as far as anybody knows.
    case unreadable(String)
    /// Whatever else SQLite says.
    case sqlite(code: Int, message: String)

    package var disposition: StoreDisposition {
        switch self {
        case .full, .locked: .retry
        default: .stop
        }
    }

    /// A failure that SQLite reported.
    ///
    /// - Parameter systemError: what the system said to SQLite, as an `errno`; 0 where that is not
    ///   known. SQLite has a code of its own for a full disk, but not in all places and not for a
    ///   quota; and it calls a file corrupt that a failing disk does not give.
    package init(_ error: DatabaseError, systemError: Int32 = 0) {
        let code = error.extendedResultCode
        switch (error.resultCode, systemError) {
        case (.SQLITE_FULL, _): self = .full
        case (.SQLITE_BUSY, _), (.SQLITE_LOCKED, _): self = .locked
        case (.SQLITE_IOERR, ENOSPC), (.SQLITE_IOERR, EDQUOT), (.SQLITE_CANTOPEN, ENOSPC):
            self = .full
        // The index of the write-ahead log could not grow.
        case (.SQLITE_IOERR, 0) where code == .SQLITE_IOERR_SHMSIZE: self = .full
        case (.SQLITE_CORRUPT, EIO), (.SQLITE_CORRUPT, ENXIO), (.SQLITE_IOERR, 1...),
            (.SQLITE_CANTOPEN, 1...):
            self = .unreadable(String(cString: strerror(systemError)))
        case (.SQLITE_IOERR, _): self = .unreadable(error.message ?? "disk I/O error")
        case (.SQLITE_CORRUPT, _), (.SQLITE_NOTADB, _): self = .damaged(error.message ?? "corrupt")
        default: self = .sqlite(code: Int(code.rawValue), message: error.message ?? "")
        }
    }
}

extension StoreError: CustomStringConvertible {
    package var description: String {
        switch self {
        case .full: "the disk is full"
        case .noSpaceToMigrate(let megabytes):
            "the upgrade needs \(megabytes) MB of free disk space: make room, then start again"
        case .locked: "another process holds the file"
        case .otherNetwork: "the file belongs to another network"
        case .otherKey(let path): "the votes in \(path) belong to another key"
        case .missing(let path): "there is no chain at \(path)"
        case .exists(let path): "there is a chain at \(path) already"
        case .newer: "the file was written by a newer version of drec: install that one again"
        case .damaged(let what): "the file is damaged: \(what)"
        case .unreadable(let reason):
            "the file cannot be read or written: \(reason); check the disk, then start again"
        case .sqlite(let code, let message): "SQLite error \(code): \(message)"
        }
    }
}
