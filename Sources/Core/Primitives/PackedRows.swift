/// A small table of numbers in few bytes, whose cells can be read without decoding the others.
///
/// The bytes are the number of rows (two bytes), and then the columns. A column has one byte with
/// two widths, its least value in the first width, and each row's excess over that in the second.
/// Numbers are little-endian. A column of equal values takes no bytes for its rows. Four bytes of
/// checksum come last, since any changed cell would still be a number.
package struct PackedRows: Sendable {
    private struct Column {
        let least: UInt64
        let width: Int
        let offset: Int
    }

    private static let checksumBytes: Int = 4

    package let count: Int
    private let bytes: [UInt8]
    private var columns: [Column] = []

    /// Nil unless the bytes are an undamaged table with at least one row and this many columns.
    package init?(_ stored: UnsafeRawBufferPointer, columns columnCount: Int) {
        let end: Int = stored.count - Self.checksumBytes
        guard end > 2,
            UInt32(littleEndian: stored.loadUnaligned(fromByteOffset: end, as: UInt32.self))
                == Self.checksum(of: UnsafeRawBufferPointer(rebasing: stored[..<end]))
        else { return nil }
        bytes = Array(stored[..<end])
        count = Int(bytes[0]) | Int(bytes[1]) << 8
        columns.reserveCapacity(columnCount)
        var next: Int = 2
        for _ in 0..<columnCount {
            guard next < bytes.count else { return nil }
            let leastWidth: Int = .init(bytes[next] >> 4)
            let width: Int = .init(bytes[next] & 0x0F)
            let offset: Int = next + 1 + leastWidth
            guard leastWidth <= 8, width <= 8, offset <= bytes.count else { return nil }
            columns.append(
                Column(least: number(at: next + 1, width: leastWidth), width: width, offset: offset)
            )
            next = offset + count * width
        }
        guard count > 0, next == bytes.count else { return nil }
    }

    /// - Parameter values: 1 to 65,535 rows, one after the other.
    package static func pack(_ values: [UInt64], columns: Int) -> [UInt8] {
        var bytes: [UInt8] = []
        bytes.reserveCapacity(values.count + 9 * columns)
        func append(_ value: UInt64, width: Int) {
            for index in 0..<width { bytes.append(UInt8(truncatingIfNeeded: value >> (8 * index))) }
        }
        append(UInt64(UInt16(values.count / columns)), width: 2)
        for column in 0..<columns {
            let cells: StrideTo<Int> = stride(from: column, to: values.count, by: columns)
            let least: UInt64 = cells.reduce(.max) { min($0, values[$1]) }
            let excess: UInt64 = cells.reduce(0) { $0 | (values[$1] - least) }
            let leastWidth: Int = 8 - least.leadingZeroBitCount / 8
            let width: Int = 8 - excess.leadingZeroBitCount / 8
            bytes.append(UInt8(leastWidth << 4 | width))
            append(least, width: leastWidth)
            for cell in cells { append(values[cell] - least, width: width) }
        }
        append(UInt64(bytes.withUnsafeBytes(checksum)), width: checksumBytes)
        return bytes
    }

    /// Mixes in eight bytes at a time, since every look-up pays for it.
    private static func checksum(of bytes: UnsafeRawBufferPointer) -> UInt32 {
        var hash: UInt64 = .init(bytes.count)
        func mix(_ word: UInt64) {
            hash = (hash ^ word) &* 0x9E37_79B9_7F4A_7C15
            hash ^= hash >> 32
        }
        let words: Int = bytes.count / 8
        for word in 0..<words {
            mix(
                UInt64(littleEndian: bytes.loadUnaligned(fromByteOffset: 8 * word, as: UInt64.self))
            )
        }
        for byte in bytes[(8 * words)...] { mix(UInt64(byte)) }
        return UInt32(truncatingIfNeeded: hash)
    }

    package subscript(row: Int, column: Int) -> UInt64 {
        let layout: Column = columns[column]
        return layout.least &+ number(at: layout.offset + row * layout.width, width: layout.width)
    }

    /// All rows, one after the other.
    package var values: [UInt64] {
        var values: [UInt64] = []
        values.reserveCapacity((count + 1) * columns.count)
        for row in 0..<count {
            for column in columns.indices { values.append(self[row, column]) }
        }
        return values
    }

    package func bounds(of column: Int) -> ClosedRange<UInt64> {
        let least: UInt64 = columns[column].least
        guard columns[column].width > 0 else { return least...least }
        return least...(0..<count).reduce(least) { max($0, self[$1, column]) }
    }

    /// The first of some rows whose value is at least `value`, or else their end. The column must
    /// ascend among them.
    package func firstRow(from value: UInt64, in column: Int, among rows: Range<Int>) -> Int {
        var rest: Range<Int> = rows
        while !rest.isEmpty {
            let middle: Int = rest.lowerBound + rest.count / 2
            rest =
                self[middle, column] < value
                ? middle + 1..<rest.upperBound : rest.lowerBound..<middle
        }
        return rest.lowerBound
    }

    /// The first of some rows that has one of the values, or else their end.
    package func firstRow(with values: Set<UInt64>, in column: Int, among rows: Range<Int>) -> Int {
        rows.first { values.contains(self[$0, column]) } ?? rows.upperBound
    }

    private func number(at offset: Int, width: Int) -> UInt64 {
        var value: UInt64 = 0
        for index in 0..<width { value |= UInt64(bytes[offset + index]) &<< UInt64(8 * index) }
        return value
    }
}
