import GRDB
import GRDBSQLite

extension Database {
    /// What the system said when it last failed to read or write the file or its log, as an
    /// `errno`; 0 where it never did.
    var systemError: Int32 {
        guard let connection = sqliteConnection else { return 0 }
        var number: Int32 = 0
        sqlite3_file_control(connection, nil, SQLITE_FCNTL_LAST_ERRNO, &number)
        if number != 0 { return number }
        var log: UnsafeMutablePointer<sqlite3_file>?
        sqlite3_file_control(connection, nil, SQLITE_FCNTL_JOURNAL_POINTER, &log)
        _ = log?.pointee.pMethods?.pointee.xFileControl?(log, SQLITE_FCNTL_LAST_ERRNO, &number)
        return number != 0 ? number : sqlite3_system_errno(connection)
    }

    /// Runs a body, and translates what SQLite reports while the connection still knows why.
    ///
    /// - Throws: ``StoreError``, `CancellationError`; what the body throws.
    func explaining<Result>(_ body: () throws -> Result) throws -> Result {
        do {
            return try body()
        } catch let error as DatabaseError {
            // How GRDB stops a statement whose task is cancelled.
            if error.resultCode == .SQLITE_INTERRUPT { throw CancellationError() }
            throw StoreError(error, systemError: systemError)
        }
    }
}
