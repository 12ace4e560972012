import Foundation

/// The values of 64 consecutive devices in one leaf (L62): for each device that has a value, in
/// ascending order, a byte with its slot, a byte with the length, and the value.
final class DeviceGroup {
    static let size: UInt64 = 64
    /// A longer value keeps its own leaf, so that no device makes its neighbours' leaf large.
    static let valueBytes: Int = 255

    private let bytes: Data
    /// The position of each slot's value; 0 if there is none.
    private var offsets: InlineArray<64, UInt16> = InlineArray(repeating: 0)

    /// - Parameter bytes: empty for a group without a leaf.
    init(_ bytes: Data, key: StateKey) throws {
        self.bytes = bytes
        try bytes.withUnsafeBytes { (bytes: UnsafeRawBufferPointer) in
            var position: Int = 0
            var previous: Int = -1
            while position + 2 < bytes.count {
                let slot: Int = Int(bytes[position])
                let length: Int = Int(bytes[position + 1])
                guard slot > previous, slot < Self.size, length > 0 else { break }
                offsets[slot] = UInt16(position + 2)
                position += 2 + length
                previous = slot
            }
            guard position == bytes.count else { throw CorruptStateError(key: key) }
        }
    }

    subscript(slot: Int) -> Data? {
        guard offsets[slot] > 0 else { return nil }
        let start: Int = bytes.startIndex + Int(offsets[slot])
        return bytes[start..<start + Int(bytes[start - 1])]
    }

    /// Lends a slot's value in place; nil if there is none.
    func withValue<Result>(at slot: Int, _ body: (UnsafeRawBufferPointer) -> Result) -> Result? {
        let start: Int = Int(offsets[slot])
        guard start > 0 else { return nil }
        return bytes.withUnsafeBytes { (bytes: UnsafeRawBufferPointer) in
            body(UnsafeRawBufferPointer(rebasing: bytes[start..<start + Int(bytes[start - 1])]))
        }
    }

    /// By slot.
    var values: [Data?] { offsets.indices.map { self[$0] } }

    /// Returns the leaf for values by slot, or nil if there are none.
    static func encode(_ values: [Data?]) -> Data? {
        var bytes: [UInt8] = []
        bytes.reserveCapacity(values.reduce(0) { $0 + 2 + ($1?.count ?? 0) })
        for case (let slot, let value?) in values.enumerated() {
            bytes.append(UInt8(slot))
            bytes.append(UInt8(value.count))
            value.withUnsafeBytes { bytes.append(contentsOf: $0) }
        }
        return bytes.isEmpty ? nil : Data(bytes)
    }
}

extension StateKind {
    /// The kind of the leaves that hold this kind's values in groups, if there is one.
    package var groupKind: StateKind? {
        switch self {
        case .deviceMonth: .monthGroup
        case .baseline: .baselineGroup
        default: nil
        }
    }

    /// The kind of a group's values; nil unless this is a group.
    package var memberKind: StateKind? {
        switch self {
        case .monthGroup: .deviceMonth
        case .baselineGroup: .baseline
        default: nil
        }
    }
}

extension StateKey {
    /// The group that may hold this key's value.
    var group: StateKey? { kind.groupKind.map { StateKey($0, word0 / DeviceGroup.size, word1) } }

    /// The position of its device in ``group``.
    var slot: Int { Int(word0 % DeviceGroup.size) }
}

extension StateLeaf {
    /// Returns a group's values under their own keys, and any other leaf as it is.
    package func ungrouped() throws -> [StateLeaf] {
        guard let kind = key.kind.memberKind else { return [self] }
        let first: UInt64 = key.word0 &* DeviceGroup.size
        return try DeviceGroup(value, key: key).values.enumerated().compactMap { slot, value in
            value.map { StateLeaf(key: StateKey(kind, first + UInt64(slot), key.word1), value: $0) }
        }
    }
}
