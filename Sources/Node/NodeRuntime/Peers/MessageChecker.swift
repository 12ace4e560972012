import Consensus
import Foundation
import Ledger
import Peering
import Primitives
import Replica

/// Checks what peers send, off the driver's task and on all cores.
struct MessageChecker: Sendable {
    /// Transactions that one task decodes and checks.
    private static let chunk = 64
    /// Blocks of a run that are checked at a time.
    private static let blocksAtOnce: UInt64 = 4

    /// A committee whose certificates have few signatures.
    private static let smallCommittee = 16

    let network: Digest
    let checked: CheckedTransactions
    /// For a proposal, which may have overtaken the messages that pass its transactions on.
    let remembers: Bool

    /// Whether a check is done sooner than somebody else could be asked for it.
    func isShort(_ message: PeerMessage, _ committee: Committee) -> Bool {
        switch message {
        case .blocks: false
        case .proposal(_, let block): block.count <= PeeringThread.shortBytes
        default: committee.count <= MessageChecker.smallCommittee
        }
    }

    /// The event that a short message is, or nil when it is not worth handing in.
    func event(
        ofShort message: PeerMessage, from peer: Consensus.Peer, committee: Committee
    ) -> ReplicaMachine.Event? {
        guard case .proposal(_, let bytes) = message else {
            return ReplicaMachine.Event(
                checking: message, from: peer, committee: committee, network: network,
                with: Ed25519VoteVerifier())
        }
        guard let verified = leaderVote(message, committee) else { return nil }
        let envelope = try? BlockEnvelope(decoding: bytes)
        return .received(verified, block: envelope.map { block($0, bytes) }, from: peer)
    }

    /// A proposal's vote, which is checked first: nobody else's block costs more than that.
    private func leaderVote(
        _ message: PeerMessage, _ committee: Committee
    ) -> Verified<ConsensusMessage>? {
        message.consensus.flatMap {
            committee.verify($0, network: network, with: Ed25519VoteVerifier())
        }
    }

    /// The event that any message is, or nil when it is not worth handing in.
    func event(
        of message: PeerMessage, from peer: Consensus.Peer, committee: Committee
    ) async -> ReplicaMachine.Event? {
        switch message {
        case .blocks(let run):
            var finalization: Verified<ConsensusMessage>?
            if let certificate = run.finalization {
                finalization = committee.verify(
                    .certificate(certificate), network: network, with: Ed25519VoteVerifier())
                guard finalization != nil else { return nil }
            }
            guard let blocks = await blocks(run.blocks) else { return nil }
            return .receivedBlocks(blocks, finalization: finalization, from: peer)
        case .proposal(_, let bytes):
            guard let verified = leaderVote(message, committee) else { return nil }
            return .received(verified, block: await block(bytes), from: peer)
        default:
            return ReplicaMachine.Event(
                checking: message, from: peer, committee: committee, network: network,
                with: Ed25519VoteVerifier())
        }
    }

    /// The blocks of a run, a few checked side by side: all at once, whatever the driver has to do
    /// would wait behind them. Nil when one is not well-formed.
    private func blocks(_ run: [Data]) async -> [CandidateBlock]? {
        var blocks: [CandidateBlock] = []
        do {
            try await Lookahead.run(0..<UInt64(run.count), ahead: MessageChecker.blocksAtOnce) {
                guard let block = await block(run[Int($0)]) else { throw NotWellFormed() }
                return block
            } take: {
                blocks.append($1)
            }
        } catch {
            return nil
        }
        return blocks
    }

    private struct NotWellFormed: Error {}

    /// A block whose transactions are not worth parting.
    private func block(_ envelope: BlockEnvelope, _ bytes: Data) -> CandidateBlock {
        CandidateBlock(
            envelope, bytes: bytes, parts: part(envelope, envelope.transactionBytes.indices))
    }

    /// A block with its transactions, those that are known not checked again; nil when it is not
    /// well-formed.
    private func block(_ bytes: Data) async -> CandidateBlock? {
        guard let envelope = try? BlockEnvelope(decoding: bytes) else { return nil }
        let count = envelope.transactionBytes.count
        guard count > MessageChecker.chunk else {
            return block(envelope, bytes)
        }
        let parts = await withTaskGroup(of: (Int, [CheckedTransaction]?).self) { group in
            for start in stride(from: 0, to: count, by: MessageChecker.chunk) {
                group.addTask {
                    (start, part(envelope, start..<min(start + MessageChecker.chunk, count)))
                }
            }
            var parts: [Int: [CheckedTransaction]?] = [:]
            for await (start, part) in group { parts[start] = part }
            return parts
        }
        var all: [CheckedTransaction]? = []
        for start in parts.keys.sorted() {
            if let part = parts[start] ?? nil { all?.append(contentsOf: part) } else { all = nil }
        }
        return CandidateBlock(envelope, bytes: bytes, parts: all)
    }

    private func part(
        _ envelope: BlockEnvelope, _ range: Range<Int>
    ) -> [CheckedTransaction]? {
        var result: [CheckedTransaction] = []
        result.reserveCapacity(range.count)
        for bytes in envelope.transactionBytes[range] {
            let found =
                remembers
                ? try? checked.checking(bytes, network: network)
                : checked[bytes]
                    ?? (try? CheckedTransaction(decoding: bytes, network: network)).map(
                        checked.verifyingMeters)
            guard let transaction = found else { return nil }
            result.append(transaction)
        }
        return result
    }
}
