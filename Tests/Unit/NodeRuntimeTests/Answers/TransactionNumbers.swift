import Foundation
import Ledger
import Primitives
import SwiftProtobuf
import Wire

/// Finds and replaces the numbers of a transaction in its encoding, so that no field is named here.
struct TransactionNumbers {
    /// The field numbers that lead from the envelope to a number.
    typealias Path = [UInt64]

    private struct Field {
        let number: UInt64
        let isNested: Bool
        /// A varint, or the bytes that follow a length.
        var payload: [UInt8]
    }

    /// Above the number of any field that is not an action.
    private static let fieldLimit: UInt64 = 20

    let transaction: Transaction
    let network: Digest

    /// Includes fields that are 0, which the encoding leaves out.
    var paths: [Path] { paths(in: Array(transaction.bytes), below: []) }

    /// The signatures are left as they are, since the rules do not check them.
    ///
    /// - Returns: nil if the result cannot be decoded or is the same.
    func setting(_ path: Path, to value: UInt64) -> Transaction? {
        let edited = Self.edit(Array(transaction.bytes), at: path.dropLast()) { fields in
            let number = path[path.count - 1]
            guard let list = fields.firstIndex(where: { $0.number == number && $0.isNested }) else {
                fields.append(Field(number: number, isNested: false, payload: Self.varint(value)))
                return
            }
            // The last item of a packed list is replaced, so that the list keeps its length.
            let end = fields[list].payload.dropLast().lastIndex { $0 < 0x80 } ?? -1
            fields[list].payload = fields[list].payload.prefix(end + 1) + Self.varint(value)
        }
        guard let bytes = Self.canonical(edited), bytes != transaction.bytes else { return nil }
        return try? Transaction(decoding: bytes, network: network)
    }

    private func paths(in message: [UInt8], below parent: Path) -> [Path] {
        guard let fields = Self.fields(of: message) else { return [] }
        var found = (1...Self.fieldLimit).filter { isNumber($0, below: parent) }.map {
            parent + [$0]
        }
        var visited = Set(found.compactMap(\.last))
        for field in fields where field.isNested && visited.insert(field.number).inserted {
            found += paths(in: field.payload, below: parent + [field.number])
        }
        return found
    }

    /// A flag, a text and an unknown field all decode two different numbers to the same result.
    private func isNumber(_ number: UInt64, below parent: Path) -> Bool {
        let results = [1, 2].map { (value: UInt8) in
            let edited = Self.edit(Array(transaction.bytes), at: parent[...]) {
                $0.append(Field(number: number, isNested: false, payload: [value]))
            }
            return Self.canonical(edited)
        }
        return results[0] != results[1]
    }

    /// Drops unknown fields, and binds the readings to the body again.
    private static func canonical(_ bytes: [UInt8]) -> Data? {
        var options = BinaryDecodingOptions()
        options.discardUnknownFields = true
        guard var envelope = try? ProtoSignedTransaction(serializedBytes: bytes, options: options),
            var body = try? ProtoTransactionBody(serializedBytes: envelope.body, options: options)
        else { return nil }
        if envelope.hasReads, let rows = envelope.reads.rows() {
            body.readsRoot = Data(Transaction.readsRoot(of: rows).bytes)
        }
        envelope.body = body.canonicalBytes
        return envelope.canonicalBytes
    }

    private static func edit(
        _ message: [UInt8], at path: Path.SubSequence, _ change: (inout [Field]) -> Void
    ) -> [UInt8] {
        var fields = Self.fields(of: message) ?? []
        if path.isEmpty {
            change(&fields)
        } else if let index = fields.firstIndex(where: { $0.number == path.first }) {
            fields[index].payload = edit(fields[index].payload, at: path.dropFirst(), change)
        }
        var bytes: [UInt8] = []
        for field in fields {
            bytes += varint(field.number << 3 | (field.isNested ? 2 : 0))
            if field.isNested { bytes += varint(UInt64(field.payload.count)) }
            bytes += field.payload
        }
        return bytes
    }

    /// - Returns: nil for bytes that are not a message.
    private static func fields(of message: [UInt8]) -> [Field]? {
        var rest = message[...]
        var fields: [Field] = []
        while !rest.isEmpty {
            guard let tag = takeVarint(&rest), let value = takeVarint(&rest) else { return nil }
            if tag & 7 == 0 {
                fields.append(Field(number: tag >> 3, isNested: false, payload: varint(value)))
            } else if tag & 7 == 2, value <= rest.count {
                let payload = Array(rest.prefix(Int(value)))
                fields.append(Field(number: tag >> 3, isNested: true, payload: payload))
                rest = rest.dropFirst(payload.count)
            } else {
                return nil
            }
        }
        return fields
    }

    private static func takeVarint(_ bytes: inout ArraySlice<UInt8>) -> UInt64? {
        var value: UInt64 = 0
        var shift: UInt64 = 0
        while let byte = bytes.popFirst() {
            value |= UInt64(byte & 0x7f) << shift
            shift += 7
            if byte < 0x80 { return value }
        }
        return nil
    }

    private static func varint(_ value: UInt64) -> [UInt8] {
        value < 0x80 ? [UInt8(value)] : [UInt8(value & 0x7f) | 0x80] + varint(value >> 7)
    }
}
