import Client
import FormData
import Ledger
import LedgerSchema
import Localization
import Markup
import PortalCore
import PortalKit
import Primitives
import Workflows

/// Shows open proposals, and takes a member's approval, no or reason.
struct BallotPage: VisitorPage {
    /// Of each proposer. A table of yields makes some 200, which the command approves as a range.
    private static let shown: Int = 50

    let visit: Visit

    func cards(_ membership: Membership) async throws -> HTML {
        let now: Timestamp = client.clock.now
        // Suspensions come first, so that a flood of proposals cannot hide the one that stops it.
        let ordered: [V1.Proposal] = try await client.all(.openProposals).sorted {
            ($0.opens > now ? 1 : 0, $1.entry) < ($1.opens > now ? 1 : 0, $0.entry)
        }
        let listed: Set<LogIndex> = .init(
            Dictionary(grouping: ordered, by: \.proposer).values.flatMap { $0.prefix(Self.shown) }
                .map(\.entry))
        let ballots: [Ballot] = try await Ballot.all(
            ordered.filter { listed.contains($0.entry) }, membership.changes, in: membership, client
        )
        let rest: Int = ordered.count - listed.count
        let more: HTML =
            rest == 0
            ? .empty
            : .note(tr("Further proposals: {count}. See drec pending list.", ["count": rest]))
        return "\(ballots.map { BallotView(ballot: $0, viewer: visitor.own).card })\(more)"
    }

    func page(_ values: FormValues, problems: [String: String] = [:]) async throws -> PortalAnswer {
        guard let ballot = try await ballot(values) else { return try await ended() }
        let forms: BallotForms = .init(
            ballot: ballot, viewer: visitor.own, now: client.clock.now,
            typedReason: values.exact("why"), problems: problems)
        return .page(BallotView(ballot: ballot, viewer: visitor.own).page(forms))
    }

    /// Asks for the password: a browser that was left open must not hand out a seat.
    func approve(_ values: FormValues) async throws -> PortalAnswer {
        guard let ballot = try await ballot(values) else { return try await ended() }
        if let problem = try await passwordProblem(values) {
            return try await page(values, problems: ["password": problem.localized])
        }
        if let after = ballot.outlook?.after, after.halts, values["force"] != "yes" {
            return try await page(values, problems: ["force": after.shortfall.localized])
        }
        let receipt: FinalReceipt = try await record(values, .admin) {
            try await AuthorityApproval(of: ballot.number.rawValue, client).action
        }
        let state: Phrase? = receipt.events.first(V1.ProposalChanged.self)?.phrase(
            at: client.clock.now)
        return try await NetworkPage(visit: visit).page(
            notice: .done(state.map { HTML($0) } ?? tr("Your approval is recorded.")))
    }

    func comment(_ values: FormValues, against: Bool) async throws -> PortalAnswer {
        guard let ballot = try await ballot(values) else { return try await ended() }
        do {
            try await record(values, .admin) {
                AnyAction.comment(on: ballot.number, values.exact("why"), against: against)
            }
        } catch ClientFailure.refused(let reason) {
            return try await page(values, problems: ["why": reason.localized])
        }
        return try await NetworkPage(visit: visit).page(notice: .done(tr("It is recorded.")))
    }

    private func ended() async throws -> PortalAnswer {
        try await NetworkPage(visit: visit).page(
            notice: .notice(tr("This proposal is no longer open."), .waiting))
    }

    private func ballot(_ values: FormValues) async throws -> Ballot? {
        guard let number = UInt64(values["change"]) else { return nil }
        return try await Ballot.open(LogIndex(number), client)
    }
}
