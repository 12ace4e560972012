import Ledger
import LedgerSchema
package import Primitives
import SwiftProtobuf
package import Wire

/// The next step for whole sets of recorded readings: issuing, reviewing and minting.
///
/// Each set is what the ledger lists as not done yet, so an interrupted run can be repeated.
extension SetOperation {
    package func issue(
        _ entries: [V1.Verification], channel: ProtoChannel, report: (LogIndex, BulkResult) -> Void
    ) async throws {
        try await submit(withRowsOf: entries, report: report) { entry, recorded in
            (.issue(.with { $0.verification = entry.entry.rawValue }), recorded.rows, channel)
        }
    }

    package func review(
        _ entries: [V1.Review], _ verdict: ProtoVerdict, channel: ProtoChannel,
        report: (LogIndex, BulkResult) -> Void
    ) async throws {
        func action(_ review: V1.Review) -> ProtoTransactionBody.OneOf_Action {
            .reviewEvidence(.with { ($0.evidence, $0.verdict) = (review.entry.rawValue, verdict) })
        }
        guard verdict == .free else {
            return try await submit(
                each: entries.map { ($0.entry, Signer.Submission(action: action($0))) },
                channel: channel, report: report)
        }
        try await submit(withRowsOf: entries, report: report) { review, recorded in
            (action(review), try await signer.boundRows(of: review, recorded), channel)
        }
    }

    /// Payments keep their own channel, by which proofs tell that energy is derived.
    package func mint(
        _ entries: [V1.DeferredEvidence], channel: ProtoChannel,
        report: (LogIndex, BulkResult) -> Void
    ) async throws {
        try await submit(withRowsOf: entries, report: report) { entry, recorded in
            var action = ProtoMint()
            action.evidence = entry.entry.rawValue
            if entry.account != signer.account { action.owner = entry.account.rawValue }
            return (
                .mint(action), try await signer.boundRows(of: entry, recorded),
                recorded.channel == .paymentEvent ? .paymentEvent : channel
            )
        }
    }

    private func submit<Entry: EntryOfReadings>(
        withRowsOf entries: [Entry], report: (LogIndex, BulkResult) -> Void,
        as submission: (Entry, RecordedEntry) async throws -> (
            ProtoTransactionBody.OneOf_Action, [ReadRow], ProtoChannel
        )?
    ) async throws {
        guard !entries.isEmpty else { return }
        try await signer.client.forEachBatch(of: entries) { batch in
            var items: [ProtoChannel: [(subject: LogIndex, submission: Signer.Submission)]] = [:]
            for (entry, recorded) in batch {
                guard let (action, rows, channel) = try await submission(entry, recorded) else {
                    continue
                }
                items[channel, default: []].append(
                    (entry.entry, Signer.Submission(action: action, reads: rows)))
            }
            let channels: [ProtoChannel] = items.keys.sorted { $0.rawValue < $1.rawValue }
            let isLastBatch: Bool = batch.last?.0.entry == entries.last?.entry
            for channel in channels {
                try await submit(
                    each: items[channel] ?? [], channel: channel,
                    isLast: isLastBatch && channel == channels.last,
                    report: report)
            }
        }
    }
}

extension Signer {
    /// An entry binds its windows, unless a meter has signed the rows as they were submitted. The
    /// ledger refuses an entry of which the node has no rows, and the others go on.
    func boundRows(of entry: some EntryOfReadings, _ recorded: RecordedEntry) async throws
        -> [ReadRow]
    {
        recorded.rows.isEmpty || Transaction.readsRoot(of: recorded.rows) == entry.readsRoot
            ? recorded.rows : try await RecordedReads.rows(of: entry.entry, client)
    }
}

extension NodeClient {
    /// An account's unissued evidence, by whether it has as many attestors as the quorum needs. The
    /// ledger checks their roles and standing.
    package func evidenceToIssue(of owner: AccountID) async throws -> (
        attested: [V1.Verification], waiting: Int
    ) {
        let quorum = try await policy(at: clock.now)
        let entries = try await unissuedEvidence(of: owner)
        let attested = entries.filter {
            $0.standingAttestors.count >= Int(quorum.auditors) + Int(quorum.operators)
        }
        return (attested, entries.count - attested.count)
    }

    /// An account's deferred, released or waiting readings, and the number still held.
    package func readingsToMint(of owner: AccountID) async throws -> (
        ready: [V1.DeferredEvidence], held: Int
    ) {
        let reviews = try await all(.reviews(account: owner)).filter { $0.status != .released }
        let blocked = Set(reviews.map(\.entry))
        var ready: [V1.DeferredEvidence] = []
        try await forEach(.deferredEvidence) { item in
            let isOpen = item.mintedByEntry == nil || item.waitingRows != nil
            if item.account == owner, isOpen, !blocked.contains(item.entry) {
                ready.append(item)
            }
            return true
        }
        return (ready.sorted { $0.entry < $1.entry }, reviews.count { $0.status == .held })
    }
}
