import CStorage
import GRDB

/// Commits that write the write-ahead log in large pieces, not by two system calls for each page.
enum GatheredLog {
    private static let installed: Void = drec_storage_install()

    /// A configuration whose connections can commit so.
    static func configuration() -> Configuration {
        installed
        return Configuration()
    }

    /// Ends the open transaction.
    static func commit(_ db: Database) throws {
        drec_storage_begin_gathering(db.sqliteConnection)
        defer { drec_storage_end_gathering(db.sqliteConnection) }
        try db.run(.commit)
    }
}
