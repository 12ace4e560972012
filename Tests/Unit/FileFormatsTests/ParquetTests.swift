import Mutations
import Testing

@testable import FileFormats

@Suite("Parquet files")
struct ParquetTests {
    private let columns = [
        ParquetColumn("a", .number), ParquetColumn("b", .text, isOptional: true),
    ]

    private func reader(_ file: [UInt8]) -> ParquetReader {
        ParquetReader { Array(file.dropFirst($0).prefix($1)) }
    }

    private func file(_ numbers: [Int64], _ texts: [String?], matching old: [UInt8]? = nil) throws
        -> [UInt8]
    {
        var bytes: [UInt8] = []
        let writer = try ParquetWriter(columns, matching: old.map(reader)) { bytes += $0 }
        try writer.append([ColumnValues(numbers: numbers), ColumnValues(texts: texts)])
        try writer.finish()
        return bytes
    }

    @Test(
        "Numbers of every width come back, at the edges of blocks",
        arguments: [1, 2, 33, 128, 129, 130, 300])
    func deltas(count: Int) throws {
        var random = SmallRandom(seed: UInt64(count))
        for shift in 0..<64 {
            let values = (0..<count).map { _ in Int64(bitPattern: random.next()) >> shift }
            var bytes: [UInt8] = []
            DeltaEncoding.append(values, to: &bytes)
            #expect(try DeltaEncoding.values(in: bytes, count: count) == values)
            #expect(throws: ParquetError.layout) {
                try DeltaEncoding.values(in: bytes.dropLast(), count: count)
            }
        }
    }

    @Test("A changed value in a well-formed file is found, and its column is named")
    func changedValue() throws {
        let old = try file([1, 5, 9], ["x", nil, ""])
        #expect(try file([1, 5, 9], ["x", nil, ""], matching: old) == old)
        #expect(throws: ParquetError.values(column: "a", rows: 0..<3)) {
            try file([1, 6, 9], ["x", nil, ""], matching: old)
        }
        #expect(throws: ParquetError.values(column: "b", rows: 0..<3)) {
            try file([1, 5, 9], ["x", "", nil], matching: old)
        }
    }

    @Test("Every changed byte of the footer, and every shorter file, is refused")
    func damage() throws {
        let old = try file([1, 5], ["x", nil])
        let footer = old.count - 8 - Int(old[old.count - 8]) - Int(old[old.count - 7]) << 8
        for index in old.indices {
            var changed = old
            changed[index] ^= 1
            for bytes in [Array(old[..<index])] + (index >= footer ? [changed] : []) {
                #expect(throws: ParquetError.self) {
                    try file([1, 5], ["x", nil], matching: bytes)
                }
            }
        }
    }

    @Test("A page with a file name, an extra field or a second gzip member is refused")
    func ambiguousPages() throws {
        let (plain, empty) = (
            try #require(GzipBody.compress([7])), try #require(GzipBody.compress([]))
        )
        func with(_ flag: UInt8, _ field: [UInt8]) -> [UInt8] {
            var bytes = plain
            bytes[3] = flag
            bytes.insert(contentsOf: field, at: 10)
            return bytes
        }
        for bytes in [plain, with(8, [65, 0]), with(4, [0, 0]), empty + plain, plain + empty] {
            #expect(try GzipBody.expand(bytes, limit: 100) == [7])
            let header = PageHeader(size: 1, compressedSize: bytes.count, rows: 1, encoding: 0)
            let page = try? reader(header.bytes + bytes).page(at: 0)
            #expect(page?.content == (bytes == plain ? [7] : nil))
        }
    }

    @Test("A full row group is written at once, and additions are never divided")
    func groups() throws {
        var bytes: [UInt8] = []
        let writer = try ParquetWriter([columns[0]]) { bytes += $0 }
        let many = Array(0..<Int64(ParquetWriter.groupRows - 1))
        for part in [many, [7, 8], [9]] { try writer.append([ColumnValues(numbers: part)]) }
        var pages = ParquetReader { Array(bytes.dropFirst($0).prefix($1)) }
        #expect(try pages.nextGroup(columns: 1) == [many + [7, 8]])
        try writer.finish()
        #expect(try pages.nextGroup(columns: 1) == [[9]])
    }
}
