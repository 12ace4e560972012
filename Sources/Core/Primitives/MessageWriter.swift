package import Foundation

/// Writes canonical protobuf messages field by field: for the few that are made once for each
/// transaction or vote. The general encoder is expensive there: it measures every message before it
/// writes it.
///
/// Callers write fields in ascending order. Numbers of value 0 are left out, as proto3 wants it.
package struct MessageWriter {
    package private(set) var bytes: [UInt8] = []

    package init(capacity: Int) {
        bytes.reserveCapacity(capacity)
    }

    package mutating func number(_ field: UInt64, _ value: UInt64) {
        guard value != 0 else { return }
        varint(field << 3)
        varint(value)
    }

    /// An enumeration's number is a signed one of 64 bits on the wire.
    package mutating func number(_ field: UInt64, enumeration value: Int) {
        number(field, UInt64(bitPattern: Int64(value)))
    }

    /// A message of its own, whatever it holds.
    package mutating func message(_ field: UInt64, _ body: (inout MessageWriter) -> Void) {
        varint(field << 3 | 2)
        let start = bytes.count
        bytes.append(0)
        body(&self)
        let length = bytes.count - start - 1
        if length < 0x80 {
            bytes[start] = UInt8(length)
            return
        }
        var prefix = MessageWriter(capacity: 10)
        prefix.varint(UInt64(length))
        bytes.replaceSubrange(start...start, with: prefix.bytes)
    }

    /// A message that is encoded already.
    package mutating func message(_ field: UInt64, encoded: Data) {
        varint(field << 3 | 2)
        varint(UInt64(encoded.count))
        bytes.append(contentsOf: encoded)
    }

    /// Bytes, which are left out where there are none.
    package mutating func bytes(_ field: UInt64, _ content: [UInt8]) {
        guard !content.isEmpty else { return }
        varint(field << 3 | 2)
        varint(UInt64(content.count))
        bytes += content
    }

    /// A number without a tag, as a packed field has them.
    package mutating func varint(_ value: UInt64) {
        var rest = value
        while rest >= 0x80 {
            bytes.append(UInt8(truncatingIfNeeded: rest) | 0x80)
            rest >>= 7
        }
        bytes.append(UInt8(rest))
    }
}
