import Ledger
import Primitives
import Wire

/// Transactions that the rules refuse while there are always open blocks: they are judged when an
/// own block becomes final beside which they found no place, so that they do not wait for an idle
/// moment, at the head of the pool and in everybody's way.
extension ReplicaMachine {
    /// What was refused when an own block was made, which is not final yet.
    struct RefusedTransactions {
        let block: Digest
        let ids: [Digest]
    }

    mutating func noteRefused(
        _ transactions: [Transaction], _ outcomes: [ChainReplica.Outcome], beside block: Digest
    ) {
        let ids = zip(transactions, outcomes).compactMap { transaction, outcome in
            if case .refused = outcome { transaction.id } else { nil }
        }
        if !ids.isEmpty { refused.append(RefusedTransactions(block: block, ids: ids)) }
    }

    /// Own blocks have become final: what was refused beside them, and is refused on the final
    /// state too, leaves the pool.
    mutating func settleRefused(_ final: any FinalChain, written: [FinalBlock]) throws {
        guard !refused.isEmpty else { return }
        let hashes = Set(written.map(\.hash))
        let ids = refused.filter { hashes.contains($0.block) }.flatMap(\.ids)
        refused.removeAll { hashes.contains($0.block) || executed[$0.block] == nil }
        let entries = ids.compactMap { pool[$0] }
        guard !entries.isEmpty else { return }
        var execution = try trial(on: finalTip(final))
        for entry in entries {
            do {
                _ = try execution.apply(entry.transaction.transaction)
            } catch let refusal as Refusal {
                // It may have lost only to one that was tried here, and that is not final.
                if !execution.applied.isEmpty, isForGood(refusal, entry) { continue }
                refuse(entry, refusal)
            }
        }
    }

    /// The rules refuse a waiting transaction on the final state.
    ///
    /// A refusal that is told stays true. One that others may have, of whose end nobody can be
    /// sure, is refused for now; and one that nobody else has waits until this state is certain to
    /// be no older than the one that its client has seen.
    mutating func refuse(_ entry: Mempool.Entry, _ refusal: Refusal) {
        let id = entry.transaction.id
        var outcome = TransactionOutcome.refused(refusal)
        if entry.isOwn, !isForGood(refusal, entry), !has(.refusesAtOnce) {
            // Even if this is the only authority now, a former one may still have a copy.
            if entry.isShared {
                unshared.remember(outside: id)
                outcome = .refusedForNow(refusal, until: entry.transaction.transaction.notAfter)
            } else if !isFresh(since: entry.question) {
                return askHowFar()
            }
        }
        pool.remove(id)
        if entry.isOwn { effects.append(.answer(id, outcome)) }
    }

    /// Whether no later block can take it either: the times of blocks only grow, a nonce is used
    /// once, a key that was removed never comes back, and a change stays in the log. A round stays
    /// used until its id expires.
    private func isForGood(_ refusal: Refusal, _ entry: Mempool.Entry) -> Bool {
        let notAfter: UInt64 = entry.transaction.transaction.notAfter.rawValue
        return switch refusal.code {
        case .nonceUsed, .nonceTooOld, .keyRemoved, .conditionOutdated: true
        case .roundUsed: notAfter < refusal.limit ?? 0
        case .expired: notAfter < head.timeMilliseconds / 1_000
        default: false
        }
    }
}
