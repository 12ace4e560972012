import Primitives

extension ReadFile {
    /// The names of the columns that have no effect on its readings.
    package var ignoredColumns: [String] {
        let unread: [String] =
            isDerived
            ? unreadPaymentColumns
            : columns.names.indices.filter {
                columns.role(of: $0) == nil && !columns.isFiltered($0)
            }.map { columns.names[$0] }
        return unread.filter { !$0.isEmpty }.map { $0.limited(to: 200) }
    }
}

/// The columns of a file of readings, each with an example, for the user to check and assign.
package struct ColumnOutline: Codable, Equatable, Sendable {
    /// One column and its use.
    package struct Column: Codable, Equatable, Sendable {
        /// Empty if the file has no header.
        package let name: String
        package let example: String
        /// Nil while a question about the file is open.
        package var role: ColumnRole?
        /// Whether one of drec's own layouts prescribes the role.
        package var isFixed = false

        package init(name: String, example: String, role: ColumnRole? = nil) {
            self.name = name
            self.example = example
            self.role = role
        }
    }

    package private(set) var columns: [Column]
    /// The names of up to 30 columns, and their first rows.
    package private(set) var firstRows: [[String]]?

    package init(columns: [Column]) { self.columns = columns }

    /// Reads only the first rows.
    package init(_ table: TableFile) throws(IntakeError) {
        let head = try table.head()
        let own = head.prefix(20).compactMap { try? ReadColumns(own: $0) }.first
        let sample = TableHead(head)
        let names = own?.names ?? sample?.columns.map(\.name.text) ?? head[0].fields
        let header = own?.headerLine ?? sample.map { $0.firstLine - 1 } ?? head[0].line
        let rows = head.filter { $0.line > header }
        columns = names.enumerated().map { index, name in
            let cells = rows.lazy.compactMap { $0.fields.dropFirst(index).first?.trimmed }
            // Most files start at night, when every number is zero.
            let example = cells.first { !$0.allSatisfy("0.,".contains) } ?? cells.first ?? ""
            var column = Column(
                name: name.limited(to: 200), example: example.limited(to: 40),
                role: own?.role(of: index))
            column.isFixed = column.role != nil
            return column
        }
        let shown: Range<Int> = columns.indices.prefix(30)
        firstRows =
            [shown.map { "\($0 + 1). " + columns[$0].name }]
            + rows.prefix(3).map { row in shown.map { row.text($0).limited(to: 40) } }
    }

    /// The columns as a file was read.
    package init(_ file: ReadFile) throws(IntakeError) {
        try self.init(file.table)
        for index in columns.indices {
            let assigned = file.reader.options.roles[index].flatMap {
                [.consumption, .grid, .counter, .ignored].contains($0) ? $0 : nil
            }
            columns[index].role =
                file.columns.role(of: index) ?? assigned ?? Self.likelyRole(of: columns[index])
        }
        if file.isStampedAtEnd, let time = file.columns.start?.column,
            columns.indices.contains(time)
        {
            columns[time].role = .end
        }
    }

    /// Equal for files with the same columns in the same order; nil without a header.
    package var signature: String? {
        guard columns.contains(where: { !$0.name.isEmpty }) else { return nil }
        return Digest.sha256(Array(DelimitedText.line(columns.map(\.name)).utf8)).hex
    }

    private static func likelyRole(of column: Column) -> ColumnRole {
        guard TableHead.isAmount(column.example) else { return .ignored }
        let name = ColumnName([column.name])
        return switch name.meaning(hasEnergyUnit: name.unit != nil) {
        case .consumption: .consumption
        case .grid: .grid
        case let meaning where meaning.mayBeGeneration && (name.isLifetime || name.has(["total"])):
            .counter
        default: .ignored
        }
    }
}
