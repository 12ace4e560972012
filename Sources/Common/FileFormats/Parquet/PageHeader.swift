/// The header of a data page of version 1.
struct PageHeader {
    static let byteLimit: Int = 40
    /// Well above a row group, which ends at the first addition that fills it.
    private static let sizeLimit: Int = 4 * ParquetWriter.groupTextBytes
    private static let rowLimit: Int = 8 * ParquetWriter.groupRows
    /// RLE, the encoding of definition and repetition levels.
    static var levelEncoding: Thrift { .int32(3) }

    let size: Int
    let compressedSize: Int
    let rows: Int
    let encoding: Int

    var bytes: [UInt8] {
        let page: Thrift = .record([
            1: .int32(rows), 2: .int32(encoding), 3: Self.levelEncoding, 4: Self.levelEncoding,
        ])
        return Thrift.record([1: .int32(0), 2: .int32(size), 3: .int32(compressedSize), 5: page])
            .encoded
    }
}

extension PageHeader {
    /// Reads only a header that this type has written.
    init(startOf input: [UInt8]) throws {
        var rest: ArraySlice<UInt8> = input[...]
        func number(after fixedBytes: Int, limit: Int) throws -> Int {
            rest = rest.dropFirst(fixedBytes)
            let value: Int = Int(try rest.takeZigzag())
            guard (0...limit).contains(value) else { throw ParquetError.layout }
            return value
        }
        size = try number(after: 3, limit: Self.sizeLimit)
        compressedSize = try number(after: 1, limit: Self.sizeLimit)
        rows = try number(after: 2, limit: Self.rowLimit)
        encoding = try number(after: 1, limit: 5)
        guard rows > 0, input.starts(with: bytes) else { throw ParquetError.layout }
    }
}
