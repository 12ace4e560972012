/// A JSON value of the kinds that the network's documents use: no fractions, no duplicate keys.
///
/// Its canonical text is RFC 8785 (JCS): keys sorted by UTF-16 code units, shortest escapes, no
/// blanks; with integers only, the number format of JCS is plain decimal.
package enum CanonicalJSON: Hashable, Sendable {
    case null
    case boolean(Bool)
    case integer(Int64)
    case string(String)
    case array([CanonicalJSON])
    case object([String: CanonicalJSON])

    /// The largest integer that every JSON reader keeps exactly: 2⁵³ − 1.
    package static let largestInteger: Int64 = 9_007_199_254_740_991

    /// The canonical text in UTF-8.
    package var canonicalBytes: [UInt8] {
        var buffer = [UInt8]()
        buffer.reserveCapacity(256)
        write(into: &buffer)
        return buffer
    }

    package var canonicalText: String { String(decoding: canonicalBytes, as: UTF8.self) }

    private func write(into buffer: inout [UInt8]) {
        switch self {
        case .null: buffer += "null".utf8
        case .boolean(let value): buffer += (value ? "true" : "false").utf8
        case .integer(let value): buffer += String(value).utf8
        case .string(let value): CanonicalJSON.write(value, into: &buffer)
        case .array(let values):
            buffer.append(UInt8(ascii: "["))
            for (index, value) in values.enumerated() {
                if index > 0 { buffer.append(UInt8(ascii: ",")) }
                value.write(into: &buffer)
            }
            buffer.append(UInt8(ascii: "]"))
        case .object(let members):
            buffer.append(UInt8(ascii: "{"))
            let sorted = members.sorted { CanonicalJSON.precedes($0.key, $1.key) }
            for (index, member) in sorted.enumerated() {
                if index > 0 { buffer.append(UInt8(ascii: ",")) }
                CanonicalJSON.write(member.key, into: &buffer)
                buffer.append(UInt8(ascii: ":"))
                member.value.write(into: &buffer)
            }
            buffer.append(UInt8(ascii: "}"))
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
            let isPlain = bytes.allSatisfy {
                $0 >= 0x20 && $0 != UInt8(ascii: "\"") && $0 != UInt8(ascii: "\\")
            }
            if isPlain { buffer += bytes } else { escape(bytes, into: &buffer) }
        }
        buffer.append(UInt8(ascii: "\""))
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

extension CanonicalJSON: ExpressibleByStringLiteral, ExpressibleByIntegerLiteral,
    ExpressibleByArrayLiteral, ExpressibleByDictionaryLiteral, ExpressibleByBooleanLiteral
{
    package init(stringLiteral value: String) { self = .string(value) }
    package init(integerLiteral value: Int64) { self = .integer(value) }
    package init(booleanLiteral value: Bool) { self = .boolean(value) }
    package init(arrayLiteral elements: CanonicalJSON...) { self = .array(elements) }
    package init(dictionaryLiteral elements: (String, CanonicalJSON)...) {
        self = .object(Dictionary(elements, uniquingKeysWith: { _, last in last }))
    }

    package var string: String? { if case .string(let value) = self { value } else { nil } }
    package var integer: Int64? { if case .integer(let value) = self { value } else { nil } }
    package var array: [CanonicalJSON]? { if case .array(let value) = self { value } else { nil } }
    package var object: [String: CanonicalJSON]? {
        if case .object(let value) = self { value } else { nil }
    }

    /// An unsigned number: a plain integer, or a decimal string where it could exceed 2⁵³ − 1.
    package var unsigned: UInt64? {
        switch self {
        case .integer(let value): UInt64(exactly: value)
        case .string(let text): UInt64(decimal: text)
        default: nil
        }
    }

    /// A number as an integer where every reader keeps it exactly, else as a decimal string.
    package static func unsigned(_ value: UInt64) -> CanonicalJSON {
        if let small = Int64(exactly: value), small <= largestInteger {
            return .integer(small)
        }
        return .string(String(value))
    }
}
