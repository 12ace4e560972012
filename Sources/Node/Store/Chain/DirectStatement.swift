import Foundation
import GRDB
import GRDBSQLite

/// A prepared statement driven through SQLite's own interface.
///
/// For the few that run once for each leaf, entry, block or vote: binding and decoding through
/// GRDB cost several times what SQLite does for them. GRDB prepares, caches and owns the statement.
struct DirectStatement {
    private let statement: Statement
    private let handle: OpaquePointer

    init(_ statement: Statement) {
        self.statement = statement
        handle = statement.sqliteStatement
        // GRDB leaves a cached statement as its last user left it.
        sqlite3_reset(handle)
        sqlite3_clear_bindings(handle)
    }

    /// SQLite copies what it is given before the call returns.
    private static var copied: sqlite3_destructor_type {
        unsafeBitCast(-1, to: sqlite3_destructor_type.self)
    }

    func bind(_ position: Int32, _ value: Int64) {
        sqlite3_bind_int64(handle, position, value)
    }

    func bind(_ position: Int32, _ value: UInt64) {
        sqlite3_bind_int64(handle, position, Int64(bitPattern: value))
    }

    func bind(_ position: Int32, _ bytes: UnsafeRawBufferPointer) {
        // A blob without an address would be a null.
        guard let address = bytes.baseAddress, !bytes.isEmpty else {
            sqlite3_bind_zeroblob(handle, position, 0)
            return
        }
        sqlite3_bind_blob64(
            handle, position, address, UInt64(bytes.count), DirectStatement.copied)
    }

    /// Binds bytes without a copy: they must stay where they are until the statement has run.
    func lend(_ position: Int32, _ bytes: UnsafeRawBufferPointer) {
        guard let address = bytes.baseAddress, !bytes.isEmpty else { return bind(position, bytes) }
        sqlite3_bind_blob64(handle, position, address, UInt64(bytes.count), nil)
    }

    func bind(_ position: Int32, _ bytes: Data) {
        bytes.withUnsafeBytes { bind(position, $0) }
    }

    func bind(_ position: Int32, _ bytes: [UInt8]) {
        bytes.withUnsafeBytes { bind(position, $0) }
    }

    func bind(_ position: Int32, _ text: String) {
        sqlite3_bind_text(handle, position, text, Int32(text.utf8.count), DirectStatement.copied)
    }

    /// Runs a statement without rows, and makes it ready for the next use.
    func run() throws {
        defer { sqlite3_reset(handle) }
        guard sqlite3_step(handle) == SQLITE_DONE else { throw failure() }
    }

    /// Gives the first row, if there is one, to `body`, and makes the statement ready for the next
    /// use. The row is valid within `body` only.
    func first<Value>(_ body: (DirectRow) throws -> Value) throws -> Value? {
        defer { sqlite3_reset(handle) }
        switch sqlite3_step(handle) {
        case SQLITE_ROW: return try body(DirectRow(handle: handle))
        case SQLITE_DONE: return nil
        default: throw failure()
        }
    }

    /// Gives each row to `body`, and makes the statement ready for the next use. A row is valid
    /// within `body` only.
    func all(_ body: (DirectRow) throws -> Void) throws {
        defer { sqlite3_reset(handle) }
        while true {
            switch sqlite3_step(handle) {
            case SQLITE_ROW: try body(DirectRow(handle: handle))
            case SQLITE_DONE: return
            default: throw failure()
            }
        }
    }

    private func failure() -> DatabaseError {
        let connection = sqlite3_db_handle(handle)
        return DatabaseError(
            resultCode: ResultCode(rawValue: sqlite3_extended_errcode(connection)),
            message: sqlite3_errmsg(connection).map { String(cString: $0) }, sql: statement.sql)
    }
}

extension Database {
    func direct(_ sql: String) throws -> DirectStatement {
        DirectStatement(try cachedStatement(sql: sql))
    }
}

/// The row on which a ``DirectStatement`` stands.
struct DirectRow {
    fileprivate let handle: OpaquePointer

    func integer(_ column: Int32) -> Int64 { sqlite3_column_int64(handle, column) }

    func number(_ column: Int32) -> UInt64 {
        UInt64(bitPattern: sqlite3_column_int64(handle, column))
    }

    /// The bytes of a blob, valid until the row is left.
    func bytes(_ column: Int32) -> UnsafeRawBufferPointer {
        let address = sqlite3_column_blob(handle, column)
        return UnsafeRawBufferPointer(
            start: address, count: Int(sqlite3_column_bytes(handle, column)))
    }

    func data(_ column: Int32) -> Data {
        let bytes = bytes(column)
        return bytes.baseAddress.map { Data(bytes: $0, count: bytes.count) } ?? Data()
    }
}
