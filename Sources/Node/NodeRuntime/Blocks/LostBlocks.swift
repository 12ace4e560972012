import Ledger
import LedgerSchema
import Logging
import Replica
package import Store
import Wire

/// Blocks that a node once had and its chain has no more: the file is an older copy, or a piece of
/// its write-ahead log was damaged, and the log ends there.
///
/// SQLite cannot tell such a file from a whole one. The record of the own votes can: it lets go of
/// a vote when the block that it led to is in the chain, on the disk.
package struct LostBlocks: Error, Equatable, Sendable, CustomStringConvertible {
    /// Height at which the chain ends.
    package let end: UInt64
    /// Height of the last block that the key has voted for.
    package let voted: UInt64
    /// Whether there is one authority, so that nobody else has them.
    package let areGone: Bool

    /// Nil where nothing is missing. What was voted for and not written yet is kept with the votes,
    /// and no loss.
    ///
    /// - Throws: ``StoreError``, ``ReplicaError``.
    package init?(from store: ChainStore, voted safety: SafetyStore) throws {
        let (last, set) = try store.readNow { access in
            try (access.lastBlock(), access.authoritySets(before: nil, limit: 1).first?.set)
        }
        end = last?.header.height ?? 0
        areGone = set?.members.count == 1
        var kept: [UInt64] = []
        for case .block(_, _, let bytes) in try safety.rows() {
            let height = try BlockEnvelope(decoding: bytes).header.height
            if height > end { kept.append(height) }
        }
        // The only authority has voted for every block: where the first one that is kept stands on
        // another, that one was there.
        let first = areGone ? kept.min() ?? 1 : 1
        let had = max(try safety.chainHeight() ?? 0, first - 1)
        guard had > end else { return nil }
        voted = max(had, kept.max() ?? 0)
    }

    package var description: String {
        "the chain ends at block \(end), and this node's key has voted up to block \(voted): "
            + "restore the newest copy of chain.sqlite, with the -wal file where there is one; or, "
            + "to give up the blocks between, start once with "
            + "--resume-signing --give-up-lost-blocks"
    }
}

extension DRECNode {
    /// The only authority has nobody who could bring lost blocks back. It would sign others in
    /// their places, and what was acknowledged would be undone without a word.
    ///
    /// - Throws: ``LostBlocks``, unless the operator has said that the chain is to go on from here.
    static func requireBlocks(
        in store: ChainStore, of authority: Authority, _ logger: Logger
    ) throws {
        guard let lost = try LostBlocks(from: store, voted: authority.safety) else { return }
        guard lost.areGone else {
            return logger.warning(
                "the chain has lost its latest blocks; the other authorities have it",
                metadata: ["height": "\(lost.end)", "voted": "\(lost.voted)"])
        }
        guard authority.word?.givesUpLostBlocks == true else {
            try store.keepLog()
            throw lost
        }
        try authority.safety.beginAnew()
        logger.warning(
            "blocks discarded on the operator's instruction",
            metadata: ["height": "\(lost.end)", "voted": "\(lost.voted)"])
    }
}
