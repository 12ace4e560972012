extension CanonicalJSON {
    /// The canonical text in UTF-8.
    package var canonicalBytes: [UInt8] {
        var buffer = [UInt8]()
        buffer.reserveCapacity(256)
        write(into: &buffer)
        return buffer
    }

    package var canonicalText: String { String(decoding: canonicalBytes, as: UTF8.self) }

    /// Appends the canonical text.
    package func write(into buffer: inout [UInt8]) {
        switch self {
        case .null: CanonicalJSON.write(word: "null", into: &buffer)
        case .boolean(let value): CanonicalJSON.write(word: value ? "true" : "false", into: &buffer)
        case .integer(let value): CanonicalJSON.write(value, into: &buffer)
        case .string(let value): CanonicalJSON.write(value, into: &buffer)
        case .array(let values):
            buffer.append(UInt8(ascii: "["))
            for (index, value) in values.enumerated() {
                if index > 0 { buffer.append(UInt8(ascii: ",")) }
                value.write(into: &buffer)
            }
            buffer.append(UInt8(ascii: "]"))
        case .object(let members): CanonicalJSON.write(members, into: &buffer)
        }
    }

    private static func write(word: StaticString, into buffer: inout [UInt8]) {
        word.withUTF8Buffer { buffer.append(contentsOf: $0) }
    }

    private static func write(_ number: Int64, into buffer: inout [UInt8]) {
        if number < 0 { buffer.append(UInt8(ascii: "-")) }
        withUnsafeTemporaryAllocation(of: UInt8.self, capacity: 20) { digits in
            var rest: UInt64 = number.magnitude
            var start: Int = digits.count
            repeat {
                start -= 1
                digits[start] = UInt8(ascii: "0") + UInt8(rest % 10)
                rest /= 10
            } while rest > 0
            buffer.append(contentsOf: UnsafeBufferPointer(rebasing: digits[start...]))
        }
    }

    private static func write(_ members: [String: CanonicalJSON], into buffer: inout [UInt8]) {
        let unsorted: [(key: String, value: CanonicalJSON)] = Array(members)
        // Numbers are much cheaper to compare and to move than members.
        var order: [(head: UInt64, index: Int)] = unsorted.indices.map {
            (head(of: unsorted[$0].key), $0)
        }
        order.sort { left, right in
            if left.head != right.head { return left.head < right.head }
            return precedes(unsorted[left.index].key, unsorted[right.index].key)
        }
        buffer.append(UInt8(ascii: "{"))
        for (position, member) in order.enumerated() {
            if position > 0 { buffer.append(UInt8(ascii: ",")) }
            write(unsorted[member.index].key, into: &buffer)
            buffer.append(UInt8(ascii: ":"))
            unsorted[member.index].value.write(into: &buffer)
        }
        buffer.append(UInt8(ascii: "}"))
    }

    /// The first bytes of a key, as far as they are ASCII. A lower head means an earlier key.
    private static func head(of key: String) -> UInt64 {
        var key: String = key
        return key.withUTF8 { bytes in
            var head: UInt64 = 0
            for index in 0..<min(bytes.count, 8) {
                head |= UInt64(min(bytes[index], 0x80)) << (56 - 8 * index)
                if bytes[index] >= 0x80 { break }
            }
            return head
        }
    }

    /// The order of UTF-16 code units (RFC 8785 §3.2.3). Up to U+DFFF it is that of UTF-8, which is
    /// at hand.
    private static func precedes(_ left: String, _ right: String) -> Bool {
        for (one, other) in zip(left.utf8, right.utf8) where one != other {
            if one < 0xee || other < 0xee { return one < other }
            return left.utf16.lexicographicallyPrecedes(right.utf16)
        }
        return left.utf8.count < right.utf8.count
    }

    /// RFC 8785 §3.2.2.2.
    private static func write(_ text: String, into buffer: inout [UInt8]) {
        buffer.append(UInt8(ascii: "\""))
        var text = text
        text.withUTF8 { bytes in
            let isPlain: Bool = endOfPlainText(in: bytes, from: 0) == bytes.count
            if isPlain { buffer += bytes } else { escape(bytes, into: &buffer) }
        }
        buffer.append(UInt8(ascii: "\""))
    }

    /// The index of the first quote, backslash or control character; else the count.
    static func endOfPlainText(in bytes: UnsafeBufferPointer<UInt8>, from start: Int) -> Int {
        let ones: UInt64 = 0x0101_0101_0101_0101
        var index: Int = start
        // Eight bytes at a time: a subtraction sets the top bit of each byte that was too small.
        while bytes.count - index >= 8 {
            let word: UInt64 = UnsafeRawBufferPointer(bytes).loadUnaligned(
                fromByteOffset: index, as: UInt64.self)
            let controls: UInt64 = word &- ones * 0x20
            let quotes: UInt64 = (word ^ (ones * 0x22)) &- ones
            let backslashes: UInt64 = (word ^ (ones * 0x5c)) &- ones
            guard (controls | quotes | backslashes) & ~word & (ones * 0x80) == 0 else { break }
            index += 8
        }
        while index < bytes.count, bytes[index] >= 0x20, bytes[index] != UInt8(ascii: "\""),
            bytes[index] != UInt8(ascii: "\\")
        {
            index += 1
        }
        return index
    }

    private static func escape(_ text: UnsafeBufferPointer<UInt8>, into buffer: inout [UInt8]) {
        for byte in text {
            switch byte {
            case UInt8(ascii: "\""): buffer += [UInt8(ascii: "\\"), UInt8(ascii: "\"")]
            case UInt8(ascii: "\\"): buffer += [UInt8(ascii: "\\"), UInt8(ascii: "\\")]
            case 0x08: buffer += Array("\\b".utf8)
            case 0x09: buffer += Array("\\t".utf8)
            case 0x0a: buffer += Array("\\n".utf8)
            case 0x0c: buffer += Array("\\f".utf8)
            case 0x0d: buffer += Array("\\r".utf8)
            case 0..<0x20: buffer += Array("\\u00".utf8) + Array([byte].hex.utf8)
            default: buffer.append(byte)
            }
        }
    }
}
