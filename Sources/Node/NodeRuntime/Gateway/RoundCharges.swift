import Foundation
import Ledger
import Primitives
import Synchronization
import Wire

/// Remembers the documents that rounds were charged for. At most one attempt at a round applies, so
/// a client that loses races pays only for its largest attempt.
final class RoundCharges: Sendable {
    /// Beyond this many, all are forgotten and charged again.
    private static let limit: Int = 10_000
    /// Far less than an id takes to expire, after which its rounds could apply again.
    private static let seconds: UInt64 = 3_600

    private struct Key: Hashable {
        let signer: PublicKey
        let operation: Data
        let role: UInt32
        let number: UInt32
        let author: AccountID
        let hour: UInt64
    }

    private let charged: Mutex<[Key: Int]> = Mutex([:])

    /// Calls `spend` with the part of `count` that no earlier attempt has paid, if there is one.
    func charge(
        _ count: Int, of transaction: Transaction, author: AccountID, at time: Timestamp,
        spend: (Int) throws -> Void
    ) throws {
        guard transaction.body.hasRound, let signer = transaction.signers.first else {
            return try spend(count)
        }
        let round: ProtoRound = transaction.body.round
        let key: Key = Key(
            signer: signer.key, operation: round.operation, role: round.role, number: round.number,
            author: author, hour: time.rawValue / Self.seconds)
        try charged.withLock { charged in
            let unpaid: Int = count - charged[key, default: 0]
            guard unpaid > 0 else { return }
            try spend(unpaid)
            if charged.count >= Self.limit { charged.removeAll() }
            charged[key] = count
        }
    }
}
