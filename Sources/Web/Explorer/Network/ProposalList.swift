import Gateway
import LedgerSchema
import Localization
import Markup
import Primitives
import Wire

/// The open proposals with their old and new values, and the latest that have ended.
struct ProposalList {
    private static let shown: Int = 50

    let gateway: any LedgerGateway

    /// Empty on a network that never had one.
    func html(_ names: inout AccountNames) async throws -> HTML {
        var query: ListQuery<ProposalRecord> = ListQuery()
        let latest: [ProposalRecord] = try await gateway.list(query, behind: nil, limit: Self.shown)
            .items
        guard !latest.isEmpty else { return .empty }
        query[.proposalStatus] = .choice(ProtoProposalStatus.open)
        let open: [ProposalRecord] = try await gateway.list(query, behind: nil, limit: Self.shown)
            .items
        var parts: [HTML] = []
        for record in open { parts.append(try await proposal(record, &names)) }
        if open.count == Self.shown {
            parts.append(
                .note(
                    tr(
                        "These are the latest {shown}. The API has all of them.",
                        ["shown": open.count])))
        }
        var ended: [HTML] = []
        for record in latest.filter({ $0.value.status != .open }).prefix(10) {
            ended.append(try await proposal(record, &names))
        }
        if !ended.isEmpty { parts.append(.folded(tr("Latest decisions"), "\(ended)")) }
        return .section(
            tr("Proposals"), "\(parts)" + .download("/v1/proposals", tr("All proposals as CSV")))
    }

    private func proposal(_ record: ProposalRecord, _ names: inout AccountNames) async throws
        -> HTML
    {
        let value: ProtoProposalValue = record.value
        var rows: [[HTML]] = []
        for change in record.values {
            var new: HTML = HTML(user: change.newText)
            if case .account(let id) = change.new { new = try await names.link(id) }
            if case .bytes(let bytes) = change.new { new = .groupedKey(Array(bytes).hex) }
            var old: HTML = HTML(user: change.oldText ?? "")
            if case .bytes(let bytes) = change.old { old = .groupedKey(Array(bytes).hex) }
            rows.append([HTML(change.field.label), old, new])
        }
        var approvers: [HTML] = []
        for account in value.approvals {
            approvers.append(try await names.link(AccountID(account)))
        }
        var comments: [HTML] = []
        for comment in value.comments {
            let vote: HTML = comment.against ? .badge(tr("Votes no"), .bad) : .empty
            let name: HTML = try await names.link(AccountID(comment.account))
            comments.append("\(name) \(vote) \(user: comment.reason)")
        }
        let isOpen: Bool = value.status == .open
        let votes: HTML = tr("{part} of {total}", ["part": record.votes, "total": record.quorum])
        let facts: HTML = .facts([
            (tr("Proposed by"), try await names.link(AccountID(value.proposer))),
            (tr("Approved by"), approvers.joined(by: ", ")),
            (tr("Comments"), comments.joined(by: "<br>")),
            (tr("Approvals"), isOpen ? votes : .empty),
            (tr("Voting opens"), isOpen ? .time(seconds: value.opens) : .empty),
            (tr("Voting ends"), isOpen ? .time(seconds: value.expires) : .empty),
            (tr("In force while it is open"), isOpen && value.emergency ? tr("Yes") : .empty),
            (tr("Ended"), isOpen ? .empty : .time(seconds: value.ended)),
        ])
        let title: HTML = HTML(record.title)
        let status: HTML = .badge(HTML(value.status.phrase), value.status.tone)
        return "<h3>\(HTML.link(entry: record.entry)) \(title) \(status)</h3>\n"
            + .table(
                title, [.text(tr("Setting")), .text(tr("Until now")), .text(tr("Proposed"))], rows,
                showsCaption: false) + facts
    }
}
