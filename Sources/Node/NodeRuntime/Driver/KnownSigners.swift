import Foundation
import Ledger
import Primitives
import Store
import Synchronization
import Wire

/// Whom a node listens to; remembers whose keys it has seen in the state, until keys change.
final class KnownSigners: Sendable {
    /// Keys that are remembered; beyond it all are looked up again.
    private static let limit = 10_000

    private struct State {
        var keys: [PublicKey: AccountID] = [:]
        /// How often keys have changed.
        var changes = 0
    }

    private let state = Mutex(State())

    /// A key that is in force, and its account.
    typealias Signer = (key: PublicKey, account: AccountID)

    /// The account of the first signer that was seen in the state, unless a key has changed since.
    func sender(of transaction: Transaction) -> AccountID? {
        state.withLock { state in transaction.signers.compactMap { state.keys[$0.key] }.first }
    }

    var changeCount: Int { state.withLock { $0.changes } }

    /// Remembers a transaction's first signer, which ``require(of:_:)`` has found.
    ///
    /// - Parameter count: ``changeCount`` before that.
    func remember(_ signer: Signer, seenAt count: Int) {
        state.withLock { state in
            guard state.changes == count else { return }
            if state.keys.count >= KnownSigners.limit { state.keys.removeAll() }
            state.keys[signer.key] = signer.account
        }
    }

    /// Transactions have become final, and may have removed keys: those have no role any more.
    func settle(_ transactions: [AppliedTransaction]) {
        let removesKeys = transactions.lazy.flatMap(\.receipt.events).contains {
            if case .keyChanged(let key) = $0.event { key.roles == 0 } else { false }
        }
        guard removesKeys else { return }
        state.withLock { state in
            state.keys.removeAll()
            state.changes += 1
        }
    }

    /// Turns away what no member has signed, before its signatures cost anything: room in the inbox
    /// is for those whom the network knows.
    ///
    /// Keys that a transaction registers are unknown yet, and so is a takeover key; one signer that
    /// is known, or signs a transaction that waits, vouches for the others. The rules judge the
    /// rest. In a group the first step vouches for the others, whose keys it may register.
    ///
    /// - Returns: the first signer whose key is in force; nil where a takeover key vouches.
    @discardableResult
    static func require(
        of transaction: Transaction, _ access: ChainAccess
    ) throws -> Signer? {
        var removed: Int?
        for (position, signer) in transaction.signers.enumerated() {
            guard let key = try access.message(ProtoKeyValue.self, for: .key(signer.key)) else {
                continue
            }
            if key.removedAt == 0 { return (signer.key, AccountID(key.account)) }
            removed = removed ?? position
        }
        if case .takeOver = transaction.body.action {
            let id: AccountID = AccountID(transaction.body.account)
            // The rules decide whether a replacement key is due.
            let keys: [Data?] = [
                try access.account(id)?.takeoverKey,
                try access.message(ProtoRecoveryValue.self, for: .recovery(id))?.key,
            ]
            if transaction.signers.contains(where: { keys.contains(Data($0.key.bytes)) }) {
                return nil
            }
        }
        let position = removed ?? 0
        let refusal: Refusal = Refusal(
            removed == nil ? .unknownKey : .keyRemoved, "signers[\(position)].public_key",
            transaction.signers[position].key.hex)
        throw transaction.isGroup ? refusal.within("steps[0]") : refusal
    }
}
