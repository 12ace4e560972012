package import Ledger
package import Primitives
package import Wire

/// Readings that wait: for a reviewer who lets them pass, or for their mint.
package struct ReadReview: Sendable {
    package let entry: LogIndex
    private let client: NodeClient
    private let root: String
    package let count: UInt64

    package init(_ entry: LogIndex, _ client: NodeClient) async throws {
        self.entry = entry
        self.client = client
        let evidence = try await client.json("/v1/evidence/\(entry.rawValue)")
        (root, count) = (evidence.text("readsRoot"), evidence.number("readsCount") ?? 0)
    }

    /// Those that the entry recorded, as they have to travel again.
    package func rows() async throws -> [ReadRow] {
        let rows = try await RecordedReads.rows(of: entry, client)
        if holds(rows) { return rows }
        // Counters, and rows that go on where the last one ended: the ledger knows their windows.
        let windows = try await ReadWithdrawal(entry, client).recorded
        guard holds(windows) else {
            throw ClientFailure.refused("the node does not have the reads of entry \(entry)")
        }
        return windows
    }

    /// Whether rows are all that the entry recorded, and no other.
    package func holds(_ rows: [ReadRow]) -> Bool {
        UInt64(rows.count) == count && Transaction.readsRoot(of: rows).hex == root
    }

    package func submit(
        _ verdict: ProtoVerdict, _ signer: Signer, channel: ProtoChannel
    ) async throws -> FinalReceipt {
        var action = ProtoReviewEvidence()
        action.evidence = entry.rawValue
        action.verdict = verdict
        return try await signer.submit(
            .reviewEvidence(action), reads: verdict == .free ? try await rows() : [],
            channel: channel)
    }

    /// - Parameters:
    ///   - known: the rows, where they are at hand.
    ///   - channel: payments keep their own, by which proofs tell that energy is derived.
    package func mint(
        _ signer: Signer, rows known: [ReadRow]? = nil, channel: ProtoChannel
    ) async throws -> FinalReceipt {
        var action = ProtoMint()
        action.evidence = entry.rawValue
        let reads = if let known { known } else { try await rows() }
        let sent = try await client.json("/v1/entries/\(entry.rawValue)").text("channel")
        return try await signer.submit(
            .mint(action), reads: reads, channel: sent == "paymentEvent" ? .paymentEvent : channel)
    }
}
