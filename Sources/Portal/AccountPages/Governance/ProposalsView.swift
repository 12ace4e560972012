import Client
import Localization
import Markup
import PortalCore
import PortalKit
import Primitives

/// The open proposals, each with its old and new values and the member's vote.
struct ProposalsView {
    /// A table of yields makes some 200 at once, which the command line approves as a range.
    static let shown: Int = 50

    let proposals: [V1.Proposal]
    let names: AccountNames
    let viewer: AccountID
    let hasSeat: Bool
    let now: Timestamp
    /// The proposal whose approval has failed.
    var failed: (change: UInt64, problem: String)?

    var html: HTML {
        // Suspensions come first, so that a flood of proposals cannot hide the one that stops it.
        let ordered: [V1.Proposal] = proposals.sorted {
            ($0.opens > now ? 1 : 0, $1.entry) < ($1.opens > now ? 1 : 0, $0.entry)
        }
        let byProposer: [AccountID: [V1.Proposal]] = Dictionary(grouping: ordered, by: \.proposer)
        let listed: Set<LogIndex> = Set(
            byProposer.values.flatMap { $0.prefix(Self.shown) }.map(\.entry))
        let rest: Int = proposals.count - listed.count
        let more: HTML =
            rest == 0
            ? .empty
            : .note(tr("Further proposals: {count}. See drec pending list.", ["count": rest]))
        return "\(ordered.filter { listed.contains($0.entry) }.map(card))\(more)"
    }

    static func table(_ values: [(label: Phrase, old: String?, new: String)]) -> HTML {
        .table(
            tr("Values"), [.text(tr("Setting")), .text(tr("Until now")), .text(tr("Proposed"))],
            values.map { [HTML($0.label), text($0.old ?? ""), text($0.new)] }, showsCaption: false)
    }

    private static func text(_ value: String) -> HTML {
        guard PublicKey(hex: value) != nil else { return HTML(user: value) }
        return .groupedKey(value)
    }

    private func card(_ proposal: V1.Proposal) -> HTML {
        let title: HTML = HTML(Phrase(described: proposal.title))
        let count: HTML = tr(
            "Proposed by {name}. Approvals: {votes} of {needed}.",
            [
                "name": HTML.account(proposal.proposer, names), "votes": proposal.votes,
                "needed": proposal.quorum,
            ])
        let next: Phrase = V1.ProposalChanged.nextStep(
            opens: proposal.opens, expires: proposal.expires, isEmergency: proposal.emergency,
            at: now)
        let values: HTML = Self.table(
            proposal.values.map { value in
                let id: AccountID? = value.name == "account" ? AccountID(argument: value.new) : nil
                let new: String = id.map { "\(names[$0]) (\($0))" } ?? value.new
                return (Phrase(described: value.label), value.old, new)
            })
        return .card(
            "\(HTML(proposal.entry.description)) \(title)", note: .sentences([count, HTML(next)]),
            values + vote(proposal))
    }

    private func vote(_ proposal: V1.Proposal) -> HTML {
        let number: String = String(proposal.entry.rawValue)
        let withdrawal: HTML =
            proposal.proposer == viewer
            ? .button(tr("Withdraw the proposal"), .network, ["do": "withdraw", "change": number])
            : .empty
        // With enough votes after a reinstatement, any of them carries it out by approving again.
        if proposal.approvals.contains(viewer), proposal.votes < proposal.quorum {
            return .paragraph(.status(tr("You have approved"), .good)) + withdrawal
        }
        guard hasSeat, proposal.opens <= now else { return withdrawal }
        let problem: String? = failed?.change == proposal.entry.rawValue ? failed?.problem : nil
        return .form(
            .network, tr("Approve the proposal"),
            HTML.hidden("do", "vote") + HTML.hidden("change", number)
                + .fields([.password(problem: problem)], of: "p\(number)")) + withdrawal
    }
}
