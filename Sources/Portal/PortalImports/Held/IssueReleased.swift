import Client
import Ledger
import Logging
package import PortalCore
package import Primitives
import Wire

/// Issues the certificates of uploaded readings once a reviewer has released them.
package struct IssueReleased: Routine {
    package let schedule: Schedule = Schedule("mint", every: .seconds(10), atOnce: 4)
    private let context: PortalContext
    /// One key may sign for many entries, and each transaction needs the next nonce.
    private let signing: TurnQueue<PublicKey> = TurnQueue(width: 1)

    package init(_ context: PortalContext) { self.context = context }

    package func due(at now: Timestamp) async throws -> [LogIndex] {
        let stored: [HeldReads] = try await context.store.heldReads()
        // A fleet can have thousands, too many for a request each at every interval.
        var undecided: Set<LogIndex> = []
        for account in Set(stored.map(\.account)) {
            let held: [V1.Review] = try await context.client.all(
                .reviews(account: account, status: .held))
            undecided.formUnion(held.map(\.entry))
        }
        return stored.map(\.entry).filter { !undecided.contains($0) }
    }

    package func run(_ entry: LogIndex, at now: Timestamp) async throws {
        guard let review = try await context.client.find(.review(entry)), review.status != .held,
            let held = try await context.store.heldReads(entry)
        else { return }
        if review.awaitsIssue,
            let key = try await context.keys.open(held.seed, at: HeldReads.place(entry))
        {
            // A source's new key may not be final yet.
            guard try await context.client.find(.key(key.publicKey)) != nil else { return }
            do {
                try await signing.run(key.publicKey) {
                    try await issue(review, by: context.signer(held.account, key))
                }
            } catch ClientFailure.refused(let reason) {
                // The key was removed, or another user was faster. The review's page shows which.
                context.logger.notice(
                    "mint", metadata: ["entry": "\(entry)", "refused": "\(reason)"])
            }
        }
        try await context.store.forget(entry)
    }

    private func issue(_ review: V1.Review, by signer: Signer) async throws {
        _ = try await signer.run(OperationRequest("issue-released"), channel: .web) { plan in
            if let reason = try await plan.mint(released: [review]).first {
                throw ClientFailure.refused(reason)
            }
        }
    }
}
