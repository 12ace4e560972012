package import Ledger
import Localization
package import Primitives
package import Wire

/// Readings that wait: for a reviewer who lets them pass, or for their mint.
package struct ReadReview: Sendable {
    package let entry: LogIndex
    private let client: NodeClient
    private let root: Digest
    private let owner: AccountID
    package let count: UInt64

    package init(_ entry: LogIndex, _ client: NodeClient) async throws {
        self.entry = entry
        self.client = client
        let evidence = try await client.get(.deferredEvidence(entry))
        owner = evidence.account
        (root, count) = (evidence.readsRoot, UInt64(clamping: evidence.readsCount))
    }

    /// Those that the entry recorded, as they have to travel again.
    package func rows() async throws -> [ReadRow] {
        let rows = try await RecordedReads.rows(of: entry, client)
        if holds(rows) { return rows }
        // Counters, and rows that go on where the last one ended: the ledger knows their windows.
        let windows = try await ReadWithdrawal(entry, client).recorded
        guard holds(windows) else {
            throw ClientFailure.refused(
                Phrase(
                    "The node does not have the readings of entry {entry}.",
                    ["entry": entry.description]))
        }
        return windows
    }

    /// Whether rows are all that the entry recorded, and no other.
    package func holds(_ rows: [ReadRow]) -> Bool {
        UInt64(rows.count) == count && Transaction.readsRoot(of: rows) == root
    }

    package func decide(_ verdict: ProtoVerdict, in plan: Plan) async throws {
        var action = ProtoReviewEvidence()
        action.evidence = entry.rawValue
        action.verdict = verdict
        plan.add(.reviewEvidence(action), reads: verdict == .free ? try await rows() : [])
    }

    /// - Parameter known: the rows, where they are at hand.
    package func issue(in plan: Plan, rows known: [ReadRow]? = nil) async throws {
        let reads = if let known { known } else { try await rows() }
        _ = plan.append(
            Plan.Content(
                action: mint(by: plan.signer), reads: reads, signer: plan.signer, reference: nil,
                channel: try await ownChannel()))
    }

    /// For an import, which is no operation.
    func mint(_ signer: Signer, channel: ProtoChannel) async throws -> FinalReceipt {
        try await signer.submit(mint(by: signer), reads: rows(), channel: ownChannel() ?? channel)
    }

    private func mint(by signer: Signer) -> ProtoTransactionBody.OneOf_Action {
        var action = ProtoMint()
        action.evidence = entry.rawValue
        if owner != signer.account { action.owner = owner.rawValue }
        return .mint(action)
    }

    /// Payments keep their channel, by which proofs tell that energy is derived.
    private func ownChannel() async throws -> ProtoChannel? {
        try await client.get(.entry(entry)).channel == .paymentEvent ? .paymentEvent : nil
    }
}
