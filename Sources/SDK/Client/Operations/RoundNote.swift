import Primitives

/// What this program keeps in a round's user data: a mark of the request, and its result.
struct RoundNote: Equatable {
    /// A hash of the signing key, and then a hash of the input that only this key can compute.
    let mark: [UInt8]
    var result: Plan.Result?

    private static let keyBytes: Int = 4
    private static let markBytes: Int = 16
    private static let stepKind: UInt8 = 1
    private static let entryKind: UInt8 = 2

    /// - Parameter secret: hides private terms from those who could guess them.
    init(input: [UInt8], key: PublicKey, secret: [UInt8]) {
        let hidden: Digest = .keyed(secret, over: Array("input ".utf8) + input)
        let both: [UInt8] = Digest.sha256(key.bytes).bytes.prefix(Self.keyBytes) + hidden.bytes
        mark = Array(both.prefix(Self.markBytes))
    }

    /// Nil if there is no mark.
    init?(_ bytes: [UInt8]) {
        guard bytes.count >= Self.markBytes else { return nil }
        mark = Array(bytes.prefix(Self.markBytes))
        let rest: ArraySlice<UInt8> = bytes.dropFirst(Self.markBytes)
        let number: UInt64 = .init(bigEndianBytes: rest.dropFirst().prefix(8))
        if rest.first == Self.stepKind { result = .step(.init(position: Int(clamping: number))) }
        if rest.first == Self.entryKind { result = .entry(LogIndex(number)) }
    }

    var bytes: [UInt8] {
        var bytes: [UInt8] = mark
        switch result {
        case .step(let step):
            bytes.append(Self.stepKind)
            bytes.append(bigEndian: UInt64(step.position))
        case .entry(let entry):
            bytes.append(Self.entryKind)
            bytes.append(bigEndian: entry.rawValue)
        case nil: break
        }
        return bytes
    }

    /// Marks by different keys cannot be compared. A portal compares its stored request then.
    func isOfOtherInput(than other: RoundNote) -> Bool {
        mark.starts(with: other.mark.prefix(Self.keyBytes)) && mark != other.mark
    }
}
