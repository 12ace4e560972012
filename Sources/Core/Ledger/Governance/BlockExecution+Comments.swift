import Primitives
import Wire

/// Members give reasons, and can vote no (L64).
extension BlockExecution {
    mutating func comment(_ action: ProtoCommentOnProposal, by id: AccountID) throws {
        try requireMember(id)
        try checkText(
            action.reason, limit: LedgerLimits.reasonBytes, "reason", mayBeEmpty: action.against)
        func added(to comments: [ProtoProposalComment]) -> [ProtoProposalComment] {
            var comment: ProtoProposalComment =
                comments.first { $0.account == id.rawValue } ?? .init()
            comment.account = id.rawValue
            if action.against { comment.against = true }
            comment.reason = action.reason
            return comments.filter { $0.account != id.rawValue } + [comment]
        }
        let number: LogIndex = .init(action.proposal)
        if var proposal = try openProposal(number) {
            proposal.comments = added(to: proposal.comments)
            if action.against { proposal.approvals.removeAll { $0 == id.rawValue } }
            return try store(proposal, at: number)
        }
        var change: AuthorityChange = try requireOpenChange(number)
        guard !action.against || change.value.status == .proposed else {
            throw Refusal(
                .changeFixed, "proposal", "A quorum has approved it. To stop it, withdraw it.")
        }
        change.value.comments = added(to: change.value.comments)
        if action.against { change.value.approvals.removeAll { $0 == id.rawValue } }
        set(change.value, for: .openAuthorityChange(number))
        try recordMove(of: change, presentAuthorities())
    }
}
