import Gateway
import Ledger
import Peering
package import Primitives
import Wire

/// Tells a restored portal whether the chain may lack blocks that ended somebody's access. The
/// chain cannot show that, so the authorities report it to each other and to their observers.
extension NodeGateway {
    /// Records that this node's operator gave up lost blocks at that time.
    package func noteBlocksGivenUp(at time: Timestamp) {
        health.members.noteBlocksGivenUp(at: time)
    }

    /// A node with neither a seat nor an authority of its own gets no reports, and must assume so.
    package func mayHaveLostBlocks(since time: Timestamp) -> Bool {
        let hasNoSeat: Bool =
            health.operation.agreement.map { $0.ownIndex == nil } ?? !health.members.hasVoteKey
        if hasNoSeat, audience.source == nil { return true }
        return health.members.blocksGivenUp.map { $0 >= time } ?? false
    }

    /// Returns once ``mayHaveLostBlocks(since:)`` is final. Restored authorities can agree on a
    /// chain before their operators have decided to give up the rest.
    ///
    /// - Throws: ``GatewayError`` if that does not happen soon.
    package func awaitNewsOfLostBlocks(since time: Timestamp) async throws {
        let end: ContinuousClock.Instant = .now + RestoreGate.waitingTime
        while !mayHaveLostBlocks(since: time), !isChainContinued {
            guard .now < end else {
                throw GatewayError.unavailable(
                    "this node was restored, and waits for the authorities to sign again")
            }
            try await Task.sleep(for: RestoreGate.pause)
        }
    }

    /// Whether the member's own authority has resumed, or a quorum signs without it.
    private var isChainContinued: Bool {
        let members: [PublicKey] = health.operation.agreement?.members.compactMap(\.key) ?? []
        guard !members.isEmpty else { return false }
        let quorum: Int = Quorum.size(among: members.count)
        if let source = audience.source {
            guard let report = health.members[source] else { return false }
            let running: Set<PublicKey> = .init(report.running.compactMap { PublicKey(bytes: $0) })
            return !report.isSilent || members.count(where: running.contains) >= quorum
        }
        let reports: [ProtoMemberReport?] = (peering?.peers ?? [])
            .filter { $0.role == .authority && $0.isConnected }.map { health.members[$0.key] }
        let hasResumed: Bool = health.operation.silence == nil && !reports.contains(nil)
        return hasResumed || reports.count { $0?.isSilent == false } >= quorum
    }
}
