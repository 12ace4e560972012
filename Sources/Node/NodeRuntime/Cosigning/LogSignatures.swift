import Primitives

/// What the seats signed as the log lately, also of sizes that this node has not reached.
struct LogSignatures: Sendable {
    /// Remembered of a seat: there is one a second at most, and a quorum cosigns within a few.
    private static let kept = 8

    /// By seat. With the key, because a seat may have another one in the next epoch.
    private var seats: [Int: [(key: PublicKey, signature: LogSignature)]] = [:]

    func contains(_ signature: LogSignature) -> Bool {
        seats[signature.signer]?.contains { $0.signature == signature } ?? false
    }

    /// - Parameter key: that made the signature.
    mutating func add(_ signature: LogSignature, by key: PublicKey) {
        var known = seats[signature.signer] ?? []
        known.append((key, signature))
        seats[signature.signer] = Array(known.suffix(LogSignatures.kept))
    }

    /// Those of a state, ascending by seat.
    func of(
        _ state: CheckpointBook.LogState
    ) -> [(key: PublicKey, signature: LogSignature)] {
        seats.sorted { $0.key < $1.key }.compactMap { _, known in
            known.last { $0.signature.isOf(state) }
        }
    }
}
