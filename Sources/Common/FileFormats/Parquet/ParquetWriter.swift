/// The reason why a file is not the expected one.
package enum ParquetError: Error, Equatable, CustomStringConvertible {
    case layout
    case values(column: String, rows: Range<Int>)
    case outOfMemory

    package var description: String {
        switch self {
        case .layout: "it is damaged, or was rewritten"
        case .values(let column, let rows):
            "column \(column) differs within rows \(rows.lowerBound) to \(rows.upperBound - 1)"
        case .outOfMemory: "out of memory"
        }
    }
}

/// Writes a file with only one row group in memory, or checks an existing file against its rows.
package final class ParquetWriter {
    static let magic: [UInt8] = Array("PAR1".utf8)
    static let groupRows: Int = 128 * 1_024
    static let groupTextBytes: Int = 8 * 1_024 * 1_024

    package private(set) var rowCount: Int = 0
    private let columns: [ParquetColumn]
    private let existing: ParquetReader?
    private let output: ([UInt8]) throws -> Void
    private var pending: [ColumnValues] = []
    private var groups: [Thrift] = []
    private var offset: Int = 0

    /// - Parameter existing: a file that must equal the output, or ``ParquetError`` is thrown.
    package init(
        _ columns: [ParquetColumn], matching existing: ParquetReader? = nil,
        output: @escaping ([UInt8]) throws -> Void
    ) throws {
        (self.columns, self.existing, self.output) = (columns, existing, output)
        try write(Self.magic)
    }

    /// - Parameter rows: equally many values for each column.
    package func append(_ rows: [ColumnValues]) throws {
        guard let count = rows.first?.count, count > 0 else { return }
        rowCount += count
        for index in pending.indices { pending[index].append(rows[index]) }
        if pending.isEmpty { pending = rows }
        if pending.contains(where: {
            $0.count >= Self.groupRows || $0.textBytes >= Self.groupTextBytes
        }) {
            try writeGroup()
        }
    }

    package func finish() throws {
        try writeGroup()
        let root: Thrift = .record([4: .text("schema"), 5: .int32(columns.count)])
        // Readers trust the statistics only with field 7, the columns' order.
        var footer: [UInt8] = Thrift.record([
            1: .int32(1), 2: .list([root] + columns.map(\.schemaElement)), 3: .int64(rowCount),
            4: .list(groups), 6: .text("drec version 1.0.0"),
            7: .list(columns.map { _ in .record([1: .record([:])]) }),
        ]).encoded
        footer.append(littleEndian: UInt32(footer.count))
        try write(footer + Self.magic)
        guard try existing?.read(offset, 1).isEmpty ?? true else { throw ParquetError.layout }
    }

    private func writeGroup() throws {
        guard let rows = pending.first?.count else { return }
        var (chunks, total): ([Thrift], Int) = ([], 0)
        for (column, values) in zip(columns, pending) {
            let (page, start): ([UInt8], Int) = (values.page(isOptional: column.isOptional), offset)
            let found: ParquetReader.Page? = try existing?.page(at: offset)
            guard found?.content ?? page == page else {
                throw ParquetError.values(column: column.name, rows: rowCount - rows..<rowCount)
            }
            guard let compressed = found?.compressed ?? GzipBody.compress(page) else {
                throw ParquetError.outOfMemory
            }
            let header: [UInt8] = PageHeader(
                size: page.count, compressedSize: compressed.count, rows: rows,
                encoding: values.encoding
            ).bytes
            try write(header + compressed)
            total += header.count + page.count
            let gzip: Thrift = .int32(2)
            let metadata: Thrift = .record([
                1: column.physicalType,
                2: .list([.int32(values.encoding), PageHeader.levelEncoding]),
                3: .list([.text(column.name)]), 4: gzip, 5: .int64(rows),
                6: .int64(header.count + page.count), 7: .int64(offset - start), 9: .int64(start),
                12: values.statistics,
            ])
            chunks.append(.record([2: .int64(0), 3: metadata]))
        }
        groups.append(.record([1: .list(chunks), 2: .int64(total), 3: .int64(rows)]))
        pending = []
    }

    private func write(_ bytes: [UInt8]) throws {
        guard try existing?.read(offset, bytes.count) ?? bytes == bytes else {
            throw ParquetError.layout
        }
        try output(bytes)
        offset += bytes.count
    }
}
