/// Parquet's DELTA_BINARY_PACKED, with blocks of four miniblocks of 32 values.
package enum DeltaEncoding {
    private static let blockSize: Int = 128
    private static let miniblocks: Int = 4
    private static let miniblockSize: Int = 32

    static func append(_ values: [Int64], to output: inout [UInt8]) {
        for number in [blockSize, miniblocks, values.count] {
            output.append(varint: UInt64(number))
        }
        output.append(zigzag: values.first ?? 0)
        var rises: [UInt64] = Array(repeating: 0, count: blockSize)
        for start in stride(from: 1, to: values.count, by: blockSize) {
            let count: Int = min(blockSize, values.count - start)
            var least: Int64 = .max
            for index in start..<start + count {
                least = min(least, values[index] &- values[index - 1])
            }
            for index in 0..<blockSize {
                rises[index] =
                    index < count
                    ? UInt64(
                        bitPattern: values[start + index] &- values[start + index - 1] &- least) : 0
            }
            output.append(zigzag: least)
            let widths: Int = output.count
            output += repeatElement(0, count: miniblocks)
            for part in 0..<miniblocks {
                let items: ArraySlice<UInt64> = rises[
                    part * miniblockSize..<(part + 1) * miniblockSize]
                let width: Int = 64 - items.reduce(0, |).leadingZeroBitCount
                output[widths + part] = UInt8(width)
                if width > 0 { pack(items, width: width, to: &output) }
            }
        }
    }

    private static func pack(_ items: ArraySlice<UInt64>, width: Int, to output: inout [UInt8]) {
        var (buffer, bits): (UInt128, Int) = (0, 0)
        for item in items {
            buffer |= UInt128(item) << bits
            bits += width
            while bits >= 8 {
                output.append(UInt8(truncatingIfNeeded: buffer))
                (buffer, bits) = (buffer >> 8, bits - 8)
            }
        }
    }

    package static func values(in bytes: [UInt8], count: Int) throws -> [Int64] {
        var input: ArraySlice<UInt8> = bytes[...]
        for number in [blockSize, miniblocks, count] where try input.takeVarint() != number {
            throw ParquetError.layout
        }
        var last: Int64 = try input.takeZigzag()
        var values: [Int64] = [last]
        while values.count < count {
            let least: Int64 = try input.takeZigzag()
            let widths: [Int] = input.prefix(miniblocks).map { Int($0) }
            input = input.dropFirst(miniblocks)
            guard widths.count == miniblocks, widths.allSatisfy({ $0 <= 64 }),
                input.count >= widths.reduce(0, +) * miniblockSize / 8
            else { throw ParquetError.layout }
            for width in widths {
                var (buffer, bits): (UInt128, Int) = (0, 0)
                for _ in 0..<miniblockSize {
                    while bits < width {
                        buffer |= UInt128(input.removeFirst()) << bits
                        bits += 8
                    }
                    last &+= least &+ Int64(truncatingIfNeeded: buffer & (1 << width - 1))
                    values.append(last)
                    (buffer, bits) = (buffer >> width, bits - width)
                }
            }
        }
        return Array(values.prefix(count))
    }
}
