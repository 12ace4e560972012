import GRDB

/// Inserts rows of numbers, many with each statement: SQLite then continues where the row before
/// went, and a row costs about half.
struct RowInserts {
    /// The SQL for one table.
    ///
    /// No statement says `OR ABORT`. A failure undoes the whole block anyway, so SQLite need not
    /// copy each page that one of them changes.
    struct Table {
        static let posting: Table = Table("IGNORE INTO posting", columns: 3)
        static let accountDevice: Table = Table("IGNORE INTO account_device", columns: 2)
        static let deviceSummary: Table = Table("REPLACE INTO device_summary", columns: 10)
        /// Adds to the totals. Differences wrap, sums do not.
        static let deviceTotal: Table = Table(
            "FAIL INTO device_total", columns: 3,
            "ON CONFLICT DO UPDATE SET wh = wh + excluded.wh, reads = reads + excluded.reads")

        fileprivate let columns: Int
        fileprivate let one: String
        fileprivate let many: String

        private init(_ target: String, columns: Int, _ clause: String = "") {
            let row: String = "(\(databaseQuestionMarks(count: columns)))"
            let rows: String = Array(repeating: row, count: rowsAtOnce).joined(separator: ",")
            self.columns = columns
            one = "INSERT OR \(target) VALUES \(row) \(clause)"
            many = "INSERT OR \(target) VALUES \(rows) \(clause)"
        }
    }

    private static let rowsAtOnce: Int = 50

    private let table: Table
    private let db: Database
    private var many: DirectStatement?
    private var waiting: [UInt64] = []

    init(_ table: Table, _ access: ChainAccess) {
        self.table = table
        db = access.db
    }

    mutating func add<let count: Int>(_ row: InlineArray<count, UInt64>) throws {
        for column in row.indices { waiting.append(row[column]) }
        guard waiting.count == table.columns * Self.rowsAtOnce else { return }
        let statement: DirectStatement = try many ?? db.direct(table.many)
        many = statement
        try run(statement, waiting[...])
        waiting.removeAll(keepingCapacity: true)
    }

    /// Inserts the rows that are left.
    mutating func finish() throws {
        guard !waiting.isEmpty else { return }
        let statement: DirectStatement = try db.direct(table.one)
        for start in stride(from: 0, to: waiting.count, by: table.columns) {
            try run(statement, waiting[start..<start + table.columns])
        }
        waiting.removeAll()
    }

    private func run(_ statement: DirectStatement, _ values: ArraySlice<UInt64>) throws {
        var position: Int32 = 0
        for value in values {
            position += 1
            statement.bind(position, value)
        }
        try statement.run()
    }
}
