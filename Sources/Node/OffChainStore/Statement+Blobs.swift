import Foundation
import GRDB
import GRDBSQLite
import Primitives

extension Statement {
    /// Runs the statement for a profile's root, without GRDB's binding and cursor, which cost
    /// several times what SQLite does.
    ///
    /// - Parameter json: the second argument, if the statement has one.
    /// - Returns: the first column of the first row; nil if there is no row.
    @discardableResult
    func run(root: Digest, json: Data? = nil) throws -> Data? {
        let handle: OpaquePointer = sqliteStatement
        sqlite3_reset(handle)
        defer { sqlite3_reset(handle) }
        root.withBytes { bind($0, at: 1) }
        json?.withUnsafeBytes { bind($0, at: 2) }
        switch sqlite3_step(handle) {
        case SQLITE_DONE: return nil
        case SQLITE_ROW:
            guard let bytes = sqlite3_column_blob(handle, 0) else { return Data() }
            return Data(bytes: bytes, count: Int(sqlite3_column_bytes(handle, 0)))
        default:
            let connection: OpaquePointer? = sqlite3_db_handle(handle)
            throw DatabaseError(
                resultCode: ResultCode(rawValue: sqlite3_extended_errcode(connection)),
                message: String(cString: sqlite3_errmsg(connection)), sql: sql)
        }
    }

    private func bind(_ bytes: UnsafeRawBufferPointer, at position: Int32) {
        // SQLITE_TRANSIENT, which Swift does not import: SQLite copies the bytes.
        let copied: sqlite3_destructor_type = unsafeBitCast(-1, to: sqlite3_destructor_type.self)
        sqlite3_bind_blob(sqliteStatement, position, bytes.baseAddress, Int32(bytes.count), copied)
    }
}
