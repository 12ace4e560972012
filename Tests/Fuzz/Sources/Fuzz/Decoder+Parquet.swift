import FileFormats

extension Decoder {
    private static func parquetFile(matching old: ParquetReader?) throws -> [UInt8] {
        var bytes: [UInt8] = []
        let writer = try ParquetWriter([ParquetColumn("a", .number)], matching: old) { bytes += $0 }
        try writer.append([ColumnValues(numbers: (0..<140).map { $0 * $0 })])
        try writer.finish()
        return bytes
    }

    /// A file, and a page's content by itself, which gzip's checksum would hide from the fuzzer.
    static let parquet = Decoder(name: "parquet") { bytes in
        var reader = ParquetReader { Array(bytes.dropFirst($0).prefix($1)) }
        let isSame = (try? parquetFile(matching: reader)) != nil
        let rows = try? reader.nextGroup(columns: 1)
        precondition(!isSame || rows == [(0..<140).map { $0 * $0 }])
        precondition((try? DeltaEncoding.values(in: bytes, count: 140))?.count ?? 140 == 140)
    } corpus: {
        [
            (try? parquetFile(matching: nil)) ?? [],
            [0x80, 1, 4, 0x8C, 1] + Array(repeating: 1, count: 50),
        ]
    }
}
