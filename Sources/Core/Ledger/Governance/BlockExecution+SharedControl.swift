import Foundation
import Primitives
import Wire

/// Thrown where a member's action turns out to use a power of the initiative. The action is then
/// undone, and becomes a proposal.
struct QuorumRequired: Error {}

/// The authority by which the action of a proposal runs.
struct Decision {
    enum Stage {
        /// It is tried when it is proposed, and undone.
        case trial
        /// One member's suspension acts before the vote.
        case emergency
        case approved
    }

    /// The actor of such an action. No account has this number, so it is nobody's party or owner.
    static let actor: AccountID = AccountID(0)

    let proposer: AccountID
    let stage: Stage
    /// The end of an emergency suspension.
    let lapses: UInt64
}

/// Who has the initiative's powers, and what keeps them shared (L56, L59, L60).
extension BlockExecution {
    var hasSharedControl: Bool { context.parameters.sharedControl > 0 }

    /// Every power of the initiative passes through here.
    func requireInitiative(_ id: AccountID) throws {
        guard decision == nil else { return }
        guard !hasSharedControl else {
            try requireMember(id)
            throw QuorumRequired()
        }
        guard id == .initiative else {
            throw Refusal(
                .accountKindNotPermitted, "account", "Only the initiative, A1, may do this.")
        }
        try authorise(.admin, for: id)
    }

    func requireMember(_ id: AccountID) throws {
        guard try isMember(id) else {
            throw Refusal(
                .accountKindNotPermitted, "account",
                "Only the initiative and the accounts with a seat may propose this.")
        }
        _ = try authoriseOwnAdmin(of: id)
    }

    /// Whether the account can use the initiative's powers, alone or by a proposal.
    func mayGovern(_ id: AccountID) throws -> Bool {
        try decision != nil || id == .initiative || hasSharedControl && isMember(id)
    }

    /// Whether a step in a dispute between the parties is for a quorum to take.
    func isForQuorum(_ id: AccountID, parties: [UInt64]) throws -> Bool {
        try hasSharedControl && !parties.contains(id.rawValue) && mayGovern(id)
    }

    func isMember(_ id: AccountID) throws -> Bool {
        try id == .initiative || presentAuthorities().seatCount(of: [id.rawValue]) > 0
    }

    /// Refuses a set in which one account could decide alone, or the active ones could not decide
    /// at all. It holds from the announcement of shared control on, since that is never unset.
    func requireSharedQuorum(
        in set: AuthoritySet, without suspended: AccountID? = nil, _ field: String
    ) throws {
        guard try state.parameters(at: Timestamp(.max))?.sharedControl == 1 else { return }
        guard set.isShared else {
            throw Refusal(.quorumAtRisk, field, "One account would hold a quorum of the seats.")
        }
        let accounts: [UInt64] = set.members.map(\.account).filter { $0 != suspended?.rawValue }
        let newcomers: Int = try set.seatCount(
            of: accounts.filter { try awaitsSeat(AccountID($0)) })
        guard try state.votes(of: accounts, in: set) + newcomers >= set.quorum else {
            throw Refusal(
                .quorumAtRisk, field, "Active accounts would hold fewer than \(set.quorum) seats.")
        }
    }

    /// Gives A1 to whoever holds a new takeover key (L60).
    mutating func replaceInitiative(_ action: ProtoReplaceTakeoverKey) throws {
        // The key may equal A1's present takeover key: a thief could set that, as a veto.
        guard try state.value(for: .key(newKey(action.key, "key"))) == nil else {
            throw Refusal(.keyInUse, "key")
        }
        guard !action.allowsRecovery else { throw Refusal(.recoveryRefused, "allows_recovery") }
        try checkText(
            action.legalName, limit: LedgerLimits.nameBytes, "legal_name", mayBeEmpty: true)
        var account: ProtoAccountValue = try requireAccount(.initiative, "account")
        try endRecovery(of: .initiative, &account)
        try endAccess(to: &account, id: .initiative)
        account.takeoverKey = action.key
        if !action.legalName.isEmpty { account.legalName = action.legalName }
        set(account, for: .account(.initiative))
        try cancelVotes(of: .initiative)
    }

    /// Ends what a member has proposed and approved, since a thief may have done it.
    mutating func cancelVotes(of id: AccountID) throws {
        noteWithdrawal(by: id)
        for open in try state.openProposals() {
            guard var proposal = try state.proposal(open.number) else { continue }
            if proposal.proposer == id.rawValue {
                try end(open.number, &proposal, as: .lapsed)
            } else if (proposal.approvals + proposal.comments.map(\.account)).contains(id.rawValue)
            {
                proposal.comments.removeAll { $0.account == id.rawValue }
                proposal.approvals.removeAll { $0 == id.rawValue }
                set(proposal, for: .proposal(open.number))
            }
        }
        for var change in try state.openAuthorityChanges() where change.value.status == .proposed {
            if change.proposer == id {
                try withdraw(change)
            } else {
                change.value.comments.removeAll { $0.account == id.rawValue }
                change.value.approvals.removeAll { $0 == id.rawValue }
                set(change.value, for: .openAuthorityChange(change.number))
            }
        }
    }
}
