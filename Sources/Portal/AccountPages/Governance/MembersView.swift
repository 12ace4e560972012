import Client
import LedgerSchema
import Localization
import Markup
import PortalCore
import PortalKit
import Primitives
import Wire
import Workflows

/// The health of the authorities as this node sees it, and the open proposals to change them.
struct MembersModel {
    let operation: V1.Operation?
    let set: V1.AuthoritySet?
    let proposals: [V1.AuthorityChange]
    let names: AccountNames
    let viewer: AccountID

    static func load(for viewer: AccountID, _ client: NodeClient) async throws -> MembersModel {
        let set: V1.AuthoritySet? = try await client.page(.authorities).items
            .first { $0.status != .pending }
        let proposals: [V1.AuthorityChange] = try await client.all(.authorityChanges)
            .filter(\.isOpen)
        let seats: [V1.Seat] =
            (set?.authorities ?? []) + proposals.flatMap(\.changes).compactMap(\.to)
        return MembersModel(
            operation: try await client.operationReport()?.value, set: set, proposals: proposals,
            names: try await client.names(of: seats.map(\.account)), viewer: viewer)
    }
}

/// Shows the members, and the form to approve a proposal.
struct MembersView {
    let model: MembersModel
    /// The proposal whose approval has failed.
    var failed: (change: UInt64, problem: String)?

    private var seats: [V1.Seat] { model.set?.authorities ?? [] }

    var html: HTML { "\(model.proposals.map(proposal))\(members)" }

    private var members: HTML {
        let rows: [[HTML]] = (model.operation?.authorities ?? []).map { peer in
            let account: AccountID? = seats.first { $0.name == peer.name }?.account
            return [
                HTML(user: peer.name), account.map { .account($0, model.names) } ?? .empty,
                status(peer), peer.version.map { .code($0) } ?? .empty,
            ]
        }
        // The node writes these for its operator, in English.
        let troubles: [HTML] = (model.operation?.troubles ?? []).map {
            .notice("<span lang=\"en\">\(user: "\($0.reason). \($0.advice)")</span>", .waiting)
        }
        let columns: [HTML] = [tr("Node"), tr("Account"), tr("Status"), tr("Version")]
        let note: HTML = tr(
            "Nodes needed to confirm a transaction: {needed} of {total}.",
            ["needed": model.set?.quorum ?? 0, "total": seats.count])
        return .card(
            tr("Members"), note: note,
            "\(troubles)"
                + .table(tr("Members"), columns.map { .text($0) }, rows, showsCaption: false))
    }

    private func status(_ peer: V1.Peer) -> HTML {
        if !peer.isSelf, !peer.connected { return .status(tr("Not connected"), .bad) }
        if peer.silent { return .status(tr("Not voting"), .waiting) }
        return .status(peer.isSelf ? tr("This node") : tr("Connected"), .good)
    }

    private func proposal(_ change: V1.AuthorityChange) -> HTML {
        let votes: Int = seats.count { change.approvals.contains($0.account) }
        let note: HTML = tr(
            "Approvals: {votes} of {needed}. It takes effect on {day} at the earliest.",
            ["votes": votes, "needed": model.set?.quorum ?? 0, "day": HTML.day(change.effective)])
        return .card(
            tr("Proposal {number}", ["number": "#\(change.change)"]), note: note,
            "\(change.changes.map(describe))\(vote(change))\(withdrawal(change))")
    }

    private func withdrawal(_ change: V1.AuthorityChange) -> HTML {
        guard change.proposer ?? .initiative == model.viewer, change.status != .fixed else {
            return .empty
        }
        return .button(
            tr("Withdraw the proposal"), .network, ["do": "withdraw", "change": "\(change.change)"])
    }

    private func describe(_ change: V1.SeatChange) -> HTML {
        let old: HTML = HTML(user: change.seat ?? "")
        guard let seat = change.to else {
            return .paragraph(tr("The node {node} loses its seat.", ["node": old]))
        }
        let new = HTML(user: seat.name)
        let owner = HTML.account(seat.account, model.names)
        let sentence: HTML =
            change.seat == nil
            ? tr("The node {node} of {name} gets a seat.", ["node": new, "name": owner])
            : tr(
                "The seat of {old} goes to the node {node} of {name}, with new keys.",
                ["old": old, "node": new, "name": owner])
        return .paragraph(sentence) + .facts([(tr("Vote key"), .code(seat.voteKey.hex))])
    }

    private func vote(_ change: V1.AuthorityChange) -> HTML {
        if change.approvals.contains(model.viewer) {
            return .paragraph(.status(tr("You have approved"), .good))
        }
        guard change.status == .proposed, seats.contains(where: { $0.account == model.viewer })
        else { return .empty }
        let problem: String? = failed?.change == change.change ? failed?.problem : nil
        return .form(
            .network, tr("Approve the proposal"),
            HTML.hidden("do", "vote") + HTML.hidden("change", "\(change.change)")
                + .fields([.password(problem: problem)], of: "p\(change.change)"))
    }
}
