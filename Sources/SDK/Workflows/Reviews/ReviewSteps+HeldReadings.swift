import Client
import Ledger
import LedgerSchema
import Localization
package import Primitives
import SwiftProtobuf
package import Wire

/// Decisions on readings above the expected generation.
extension ReviewSteps {
    /// An owner who withdraws its own held readings gives no reason.
    package func decide(_ entry: LogIndex, _ verdict: ProtoVerdict, note: String?) async throws
        -> Summary
    {
        var input: RequestReader = .init { $0 == .note ? note : nil }
        return try await decide(client.get(.review(entry)), verdict, &input)
    }

    /// The reason goes to the owner as a case, since free text could not be erased from the chain.
    func decide(_ held: V1.Review, _ verdict: ProtoVerdict, _ input: inout RequestReader)
        async throws -> Summary
    {
        for field in [RequestField.devices, .from, .meters, .revoke] where input.text(field) != nil
        {
            input.invalid.problems[field] = Phrase("Held readings are decided as a whole.")
        }
        let note: String = input.words(.note)
        try input.invalid.check()
        plan.result = .entry(held.entry)
        // Readings that are released but not issued need only their issue.
        if isFirstRound, verdict == .free || !held.awaitsIssue {
            let rows: [ReadRow] =
                verdict == .free ? try await ReadReview(held.entry, client).rows() : []
            plan.add(Self.action(verdict, on: held), reads: rows)
        }
        if isFirstRound, !note.isEmpty, held.account != account {
            let subject = Phrase("Held readings {entry}", ["entry": held.entry.description])
            try plan.add(
                DocumentDraft(
                    .case, ["subject": subject.localized, "note": note], readers: [held.account]))
        }
        let reasons: [FailureReason] =
            verdict == .release ? try await plan.mint(released: [held]) : []
        return Summary {
            let decided = Phrase("Your decision is on the ledger.")
            return Phrase(sentences: [decided] + Self.sentences(aboutIssuing: $0, reasons))
        }
    }

    /// Releases an owner's held readings, and issues them.
    ///
    /// - Parameter latest: the last entry that the reviewer has seen.
    package func releaseAll(of owner: AccountID, through latest: UInt64) async throws -> Summary {
        var released: Set<LogIndex> = []
        for case .reviewEvidence(let action) in plan.earlierActions {
            released.insert(action.evidence)
        }
        let all: [V1.Review] = try await client.all(.reviews(account: owner)).reversed()
        let held: [V1.Review] = all.filter { $0.status == .held && $0.entry.rawValue <= latest }
        try await plan.add(asManyAsFit: held.map { .init(Self.action(.release, on: $0)) })
        let reasons: [FailureReason] = try await plan.mint(
            released: all.filter { released.contains($0.entry) && $0.awaitsIssue } + held)
        return Summary { [count = released.count + held.count] in
            let done = Phrase(
                "You have released {count} entry.", plural: "You have released {count} entries.",
                count: count)
            return Phrase(sentences: [done] + Self.sentences(aboutIssuing: $0, reasons))
        }
    }

    /// Issues the account's own released readings.
    ///
    /// - Parameter entry: nil for all.
    package func issueReleased(_ entry: LogIndex?) async throws -> Summary {
        let ready: [V1.DeferredEvidence]
        if let entry {
            ready = [try await client.get(.deferredEvidence(entry))]
        } else {
            let released: Set<LogIndex> = try await Set(
                client.all(.reviews(account: account, status: .released)).map(\.entry))
            ready = try await client.readingsToMint(of: account).ready.filter {
                released.contains($0.entry)
            }
        }
        let reasons: [FailureReason] = try await plan.mint(ready)
        if plan.steps.isEmpty, isFirstRound, let reason = reasons.last {
            throw ClientFailure.refused(reason)
        }
        return Summary {
            $0.isEmpty
                ? Phrase("Nothing has changed.")
                : Phrase(sentences: Self.sentences(aboutIssuing: $0, reasons))
        }
    }

    private static func action(_ verdict: ProtoVerdict, on held: V1.Review) -> AnyAction {
        .reviewEvidence(.with { ($0.evidence, $0.verdict) = (held.entry.rawValue, verdict) })
    }

    private static func sentences(aboutIssuing receipts: [FinalReceipt], _ reasons: [FailureReason])
        -> [Phrase]
    {
        // Only their owner may issue some readings, and it may have been faster.
        if let failure = reasons.last(where: {
            ![.notAuthorised, .evidenceMinted].contains($0.code)
        }
        ) {
            return [Phrase("Not all of the readings are issued."), failure.phrase]
        }
        let issues: [V1.EnergyPlaced] = receipts.flatMap { $0.events.all(V1.EnergyPlaced.self) }
        guard !issues.isEmpty else { return [] }
        guard issues.allSatisfy({ $0.waitingRows == nil }) else {
            return [Phrase("The readings are issued as far as an approval covers their devices.")]
        }
        let several = Phrase(
            "The certificates of {count} entry are issued.",
            plural: "The certificates of {count} entries are issued.", count: issues.count)
        return [issues.count > 1 ? several : Phrase("The certificates are issued.")]
    }
}
