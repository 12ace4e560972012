import Foundation
import Primitives
import Wire

/// Under shared control the initiative's powers are proposed, approved and then carried out (L56 to
/// L58).
extension BlockExecution {
    private typealias Action = ProtoTransactionBody.OneOf_Action

    /// The sender is a member, and has signed with its own admin key.
    mutating func propose(_ action: ProtoTransactionBody.OneOf_Action?, by id: AccountID) throws {
        guard let action else { throw Refusal(.actionMissing, "action") }
        try refuseRepetition(of: action, by: id)
        let limit: Int = LedgerLimits.proposalsPerMember
        guard try state.openProposals().count(where: { $0.value.proposer == id.rawValue }) < limit
        else { throw Refusal(.tooManyChanges, "account", limit: UInt64(limit)) }
        var proposal: ProtoProposalValue = ProtoProposalValue()
        proposal.proposer = id.rawValue
        proposal.body.action = action
        proposal.status = .open
        proposal.approvals = [id.rawValue]
        proposal.opens = context.time.rawValue
        if try needsNotice(action), try !isFounding() {
            proposal.opens += context.parameters.minimumDelaySeconds
        }
        if let subject = try emergencySubject(of: action) {
            try requireNoPause(of: subject, by: id)
            proposal.expires = try emergencyEnd(of: subject, by: id)
            if let milder = try state.suspension(of: subject) { proposal.replaced = milder }
            try run(proposal, .emergency)
            proposal.emergency = true
        } else {
            try tryOut(proposal)
            proposal.expires = proposal.opens + LedgerLimits.votingSeconds
        }
        var open: ProtoOpenProposalValue = ProtoOpenProposalValue()
        open.proposer = id.rawValue
        open.subject = Data(subject(of: action)?.bytes ?? [])
        set(open, for: .openProposal(nextIndex, expires: proposal.expires))
        try store(proposal, at: nextIndex)
    }

    /// Proposals and authority changes are both numbered by their entries.
    mutating func approve(numbered number: LogIndex, by id: AccountID) throws {
        let excused: [UInt64] = try state.suspendedVoters(
            on: state.proposal(number), at: context.time)
        _ = try authoriseOwnAdmin(of: id, evenIfSuspended: excused.contains(id.rawValue))
        let present: AuthoritySet = try presentAuthorities()
        guard present.seatCount(of: [id.rawValue]) > 0 else {
            throw Refusal(.notAnAuthority, "account", "\(id) has none.")
        }
        guard var proposal = try openProposal(number) else {
            return try approveAuthorityChange(number, by: id, present)
        }
        guard proposal.opens <= context.time.rawValue else {
            throw Refusal(
                .tooSoon, "change", "Voting opens \(Timestamp(proposal.opens)).",
                limit: proposal.opens)
        }
        guard try !parties(to: proposal.body.action).contains(id.rawValue) else {
            throw Refusal(.partyToDispute, "account")
        }
        let isRepeated: Bool = proposal.approvals.contains(id.rawValue)
        if !isRepeated { proposal.approvals.append(id.rawValue) }
        proposal.comments.removeAll { $0.account == id.rawValue && $0.against }
        // After a reinstatement or a change of seats, the earlier approvals may be enough.
        if try state.votes(for: proposal, in: present, at: context.time) >= present.quorum {
            return try carryOut(number, &proposal)
        }
        guard !isRepeated else { throw Refusal(.alreadyApproved, "account") }
        try store(proposal, at: number)
    }

    mutating func withdraw(numbered number: LogIndex, by id: AccountID) throws {
        guard var proposal = try openProposal(number) else {
            return try withdrawAuthorityChange(number, by: id)
        }
        guard proposal.proposer == id.rawValue else {
            throw Refusal(
                .accountKindNotPermitted, "account",
                "Only its proposer, \(AccountID(proposal.proposer)), may withdraw it.")
        }
        _ = try authoriseOwnAdmin(of: id)
        noteWithdrawal(by: id)
        try end(number, &proposal, as: .withdrawn)
    }

    /// At a block's end, so that a suspension lapses although nobody sends a transaction.
    mutating func expireProposals() throws {
        guard hasSharedControl else { return }
        for open in try state.openProposals(expiringBy: context.time.rawValue) {
            guard var proposal = try state.proposal(open.number) else { continue }
            try end(open.number, &proposal, as: .lapsed)
        }
        state.forgetJournal()
    }

    /// Lifts the proposal's suspension too, unless a quorum has decided about it.
    mutating func end(
        _ number: LogIndex, _ proposal: inout ProtoProposalValue, as status: ProtoProposalStatus
    ) throws {
        if proposal.emergency, let subject = proposal.body.action?.suspensionSubject,
            var suspension = try state.suspension(of: subject), suspension.lapses > 0
        {
            suspension.lapses = 0
            set(suspension, for: .suspension(subject))
            if status != .carriedOut { try undo(proposal, of: subject) }
        }
        proposal.status = status
        proposal.ended = context.time.rawValue
        state.set(nil, for: .openProposal(number, expires: proposal.expires))
        try store(proposal, at: number)
    }

    // MARK: Carrying out

    private mutating func carryOut(_ number: LogIndex, _ proposal: inout ProtoProposalValue) throws
    {
        // It ends first, since its action may end all open proposals of its proposer.
        try end(number, &proposal, as: .carriedOut)
        if !proposal.emergency { try run(proposal, .approved) }
        guard let subject = proposal.body.action.flatMap(subject(of:)) else { return }
        for open in try state.openProposals() where open.value.subject == Data(subject.bytes) {
            guard var rival = try state.proposal(open.number) else { continue }
            try end(open.number, &rival, as: .lapsed)
        }
    }

    /// Refuses what could not be carried out now, and changes nothing.
    private mutating func tryOut(_ proposal: ProtoProposalValue) throws {
        let mark: Int = state.mark
        try run(proposal, .trial)
        state.rollBack(to: mark)
        events.removeAll()
    }

    private mutating func run(_ proposal: ProtoProposalValue, _ stage: Decision.Stage) throws {
        decision = Decision(
            proposer: AccountID(proposal.proposer), stage: stage, lapses: proposal.expires)
        defer {
            decision = nil
            forgetLookups()
        }
        try perform(proposal.body.action, by: Decision.actor)
    }

    // MARK: Parts

    /// From rules 10 on, upholding a recall ends the proposals to dismiss it, and the reverse.
    private func subject(of action: Action) -> StateKey? {
        guard rules.endsRivalRecallProposals, case .recall(let step) = action else {
            return action.proposalSubject
        }
        return .recall(LogIndex(step.recall))
    }

    func openProposal(_ number: LogIndex) throws -> ProtoProposalValue? {
        guard hasSharedControl, let proposal = try state.proposal(number) else { return nil }
        guard proposal.status == .open, context.time.rawValue < proposal.expires else {
            throw Refusal(.authorityChangeUnknown, "change", "The proposal has ended.")
        }
        return proposal
    }

    mutating func store(_ proposal: ProtoProposalValue, at number: LogIndex) throws {
        set(proposal, for: .proposal(number))
        let present: AuthoritySet = try presentAuthorities()
        var event: ProtoProposalChanged = ProtoProposalChanged()
        event.proposal = number.rawValue
        event.status = proposal.status
        event.approvals = UInt32(try state.votes(for: proposal, in: present, at: context.time))
        event.quorum = UInt32(present.quorum)
        event.opens = proposal.opens
        event.expires = proposal.expires
        event.emergency = proposal.emergency
        record(.proposalChanged(event))
    }

    /// Without a device there is no energy whose holders the notice would protect (L63).
    private func isFounding() throws -> Bool {
        try rules.skipsNoticeBeforeFirstDevice
            && state.message(ProtoCountersValue.self, for: .counters)?.nextDevice == 1
    }

    /// Sanctions and their ends cannot wait, and a rate moves no money (L57).
    private func needsNotice(_ action: Action) throws -> Bool {
        switch action {
        case .approveAccount(let action):
            try state.account(AccountID(action.account))?.status != .suspended
        case .setAttestor(let action): !action.banned && action.until > context.time.rawValue
        case .replaceTakeoverKey(let action): !action.key.isEmpty
        case .suspendAccount, .suspendDevice, .cancelPending, .withdrawAuthorityChange,
            .revokeAttestation, .reviewDocument, .commitDocument, .recall, .setRate:
            false
        default: true
        }
    }

    private func parties(to action: Action?) throws -> [UInt64] {
        switch action {
        case .settleSale(let action): try parties(toSale: LogIndex(action.sale))
        case .recall(let action) where action.step == .dismiss:
            try parties(toDismissalOf: LogIndex(action.recall))
        case .changeReservation(let action):
            try reservation(LogIndex(action.reservation)).map { [$0.buyer] } ?? []
        default: []
        }
    }
}
