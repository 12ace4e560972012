/// Inserts rows of seven numbers, many with each statement: SQLite then goes on where the row
/// before went, and a row costs two thirds.
///
/// Such statements say `OR FAIL`. A failure undoes the whole block anyway, so SQLite need not copy
/// each page that one of them changes.
struct RowInserts {
    static let row = "(?, ?, ?, ?, ?, ?, ?)"
    static let rows = Array(repeating: row, count: rowsAtOnce).joined(separator: ", ")
    private static let columns = 7
    static let rowsAtOnce = 25

    private let one: DirectStatement
    private let many: DirectStatement
    private var waiting: [UInt64] = []

    init(_ one: DirectStatement, _ many: DirectStatement) {
        (self.one, self.many) = (one, many)
        waiting.reserveCapacity(RowInserts.columns * RowInserts.rowsAtOnce)
    }

    mutating func add(_ row: InlineArray<7, UInt64>) throws {
        for column in row.indices { waiting.append(row[column]) }
        guard waiting.count == RowInserts.columns * RowInserts.rowsAtOnce else { return }
        try run(many, waiting[...])
        waiting.removeAll(keepingCapacity: true)
    }

    /// Inserts those that are left.
    mutating func finish() throws {
        for start in stride(from: 0, to: waiting.count, by: RowInserts.columns) {
            try run(one, waiting[start..<start + RowInserts.columns])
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
