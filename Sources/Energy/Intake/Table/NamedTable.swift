/// A small table whose cells are found by the names of their columns, such as one of programmes.
package struct NamedTable: RowLayout {
    /// The cells of one line.
    package struct Row: Sendable {
        package let line: Int
        fileprivate let cells: [String: String]

        /// Nil if the table lacks the column.
        package subscript(column: String) -> String? { cells[column.nameKey] }

        /// Reads a cell; nil if the table lacks the column or the cell is blank.
        package func value<Value>(
            _ column: String, _ read: (String) throws(TypedValue.Problem) -> Value
        ) throws(RowProblem) -> Value? {
            guard let text = self[column], !text.isEmpty else { return nil }
            do {
                return try read(text)
            } catch {
                throw RowProblem(
                    line: line, column: column, message: error.phrase(text))
            }
        }

        package func whole(_ column: String) throws(RowProblem) -> UInt64? {
            try value(column) { text throws(TypedValue.Problem) in try TypedValue.number(text) }
        }
    }

    private static let rowLimit = 100_000

    private let keys: [String]
    private let freeText: Int?

    /// All rows, or the first problem.
    ///
    /// - Parameter freeText: a column that takes the surplus cells of a row, since people write
    ///   commas in it without quotation marks.
    /// - Throws: ``IntakeError``, ``RowProblem``.
    package static func rows(
        of file: TableFile, requiring required: [String], freeText: String? = nil
    ) throws -> [Row] {
        var rows = try RowFile(file, batchSize: rowLimit + 1) { header throws(IntakeError) in
            let keys = try header.keys(requiring: required)
            var seen: Set<String> = []
            if let twice = keys.first(where: { !$0.isEmpty && !seen.insert($0).inserted }) {
                throw .duplicateColumn(twice)
            }
            return NamedTable(keys: keys, freeText: freeText.flatMap { keys.firstIndex(of: $0) })
        }
        let items = try rows.nextBatch() ?? []
        try file.check(rows: items.count, limit: rowLimit)
        return try items.map { try $0.get() }
    }

    package func row(from record: TableRecord) throws(RowProblem) -> Row {
        var fields = record.fields
        while fields.count > keys.count, fields.last?.trimmed.isEmpty == true {
            fields.removeLast()
        }
        if let freeText, fields.count > keys.count {
            let parts = freeText...freeText + fields.count - keys.count
            fields.replaceSubrange(parts, with: [fields[parts].joined(separator: ",")])
        }
        fields += repeatElement("", count: max(0, keys.count - fields.count))
        try TableRecord(line: record.line, fields: fields).check(columns: keys.count)
        return Row(
            line: record.line,
            cells: Dictionary(zip(keys, fields.map(\.trimmed))) { first, _ in first })
    }

    package func isRemark(_ record: TableRecord) -> Bool { false }
}
