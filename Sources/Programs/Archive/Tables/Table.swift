import FileFormats
import Primitives
import Wire

/// A column with the way to its value.
struct Column<Row>: Sendable {
    let definition: ParquetColumn
    let values: @Sendable ([Row]) -> ColumnValues

    static func number<Value: BinaryInteger & SendableMetatype>(
        _ name: String, isOptional: Bool = false, _ value: @escaping @Sendable (Row) -> Value?
    ) -> Column {
        Column(definition: ParquetColumn(name, .number, isOptional: isOptional)) { rows in
            ColumnValues(numbers: rows.map { value($0).map { Int64(clamping: $0) } })
        }
    }

    /// An optional time of 0 is null, as in the ledger's formats.
    static func time(
        _ name: String, isOptional: Bool = false, _ seconds: @escaping @Sendable (Row) -> UInt64?
    ) -> Column {
        Column(definition: ParquetColumn(name, .time, isOptional: isOptional)) { rows in
            let latest: UInt64 = Timestamp.maximum.rawValue
            return ColumnValues(
                numbers: rows.map { row in
                    let time: UInt64 = min(seconds(row) ?? 0, latest)
                    return isOptional && time == 0 ? nil : Int64(time) * 1_000
                })
        }
    }

    static func text(
        _ name: String, isOptional: Bool = false, _ value: @escaping @Sendable (Row) -> String?
    ) -> Column {
        Column(definition: ParquetColumn(name, .text, isOptional: isOptional)) {
            ColumnValues(texts: $0.map(value))
        }
    }

    /// The name of an enumeration's case.
    static func word<Value: CaseIterable & Hashable & Sendable>(
        _ name: String, isOptional: Bool = false, _ value: @escaping @Sendable (Row) -> Value?
    ) -> Column {
        let words: [Value: String] = Value.allCases.reduce(into: [:]) { $0[$1] = "\($1)" }
        return text(name, isOptional: isOptional) { value($0).map { words[$0] ?? "unknown" } }
    }
}

/// One of the archive's tables. Each starts with the column `entry`.
struct Table: Sendable {
    /// In the order of publishing: views show no row beyond the last one of `entries`.
    static let all: [Table] = [
        .accounts, .devices, .projects, .reads, .placements, .withdrawals, .axisChanges,
        .lotChanges, .redemptions, .events, .entries,
    ]

    let name: String
    let columns: [ParquetColumn]
    /// Empty if the entry has no rows.
    let values: @Sendable (ArchiveEntry) -> [ColumnValues]

    init<Row>(
        _ name: String, _ columns: [Column<Row>], rows: @escaping @Sendable (ArchiveEntry) -> [Row]
    ) {
        self.name = name
        self.columns = [ParquetColumn("entry", .number)] + columns.map(\.definition)
        values = { Self.values(of: rows($0), columns, entry: Int64(clamping: $0.index)) }
    }

    static func values<Row>(of rows: [Row], _ columns: [Column<Row>], entry: Int64)
        -> [ColumnValues]
    {
        guard !rows.isEmpty else { return [] }
        return [ColumnValues(numbers: Array(repeating: entry, count: rows.count))]
            + columns.map { $0.values(rows) }
    }
}

/// An entry's rows in all tables. Several are derived at the same time.
struct EntryRows: Sendable {
    let index: UInt64
    let block: UInt64
    let time: Timestamp
    let tables: [[ColumnValues]]

    init(_ entry: ArchiveEntry) {
        (index, block, time) = (entry.index, entry.receipt.height, Timestamp(entry.receipt.time))
        tables = Table.all.map { $0.values(entry) }
    }
}
