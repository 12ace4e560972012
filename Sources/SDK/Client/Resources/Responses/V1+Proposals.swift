package import Primitives
package import Wire

extension V1 {
    /// A proposal to use a power of the initiative.
    package struct Proposal: Response {
        package let entry: LogIndex
        package let status: ProtoProposalStatus
        package let title: String
        package let proposer: AccountID
        package let values: [ProposedValue]
        package let approvals: [AccountID]
        package let votes: Int
        package let quorum: Int
        package let opens: Timestamp
        package let expires: Timestamp
        package let emergency: Bool
        package let ended: Timestamp?
        package var comments: [ProposalComment]?
    }

    /// A member's latest reason for or against a proposal.
    package struct ProposalComment: Response {
        package let account: AccountID
        package let against: Bool
        package let reason: String
    }

    /// The action that records such a reason.
    package struct CommentOnProposal: Response {
        package let proposal: LogIndex
        package let against: Bool
        package let reason: String
    }

    /// A value of a proposal, and the one that it replaces, as people read them.
    package struct ProposedValue: Response {
        package let name: String
        package let label: String
        package let old: String?
        package let new: String
    }

    /// A proposal was made, approved or ended.
    package struct ProposalChanged: Event {
        package let proposal: LogIndex
        package let status: ProtoProposalStatus
        package let approvals: Int
        package let quorum: Int
        package let opens: Timestamp
        package let expires: Timestamp
        package let emergency: Bool
    }
}
