package import Client
import Ledger
package import LedgerSchema
package import Localization
package import Primitives
import Wire

/// Everything that a member reads before it votes, for the command and for the page.
package struct Ballot: Sendable {
    package let number: LogIndex
    package let proposer: AccountID
    package let approvals: [AccountID]
    package private(set) var votes: Int
    package let quorum: Int

    /// When voting opens or ends, or when the change takes effect.
    package let schedule: Phrase
    /// Exactly one of these two is set.
    package private(set) var proposal: V1.Proposal?
    package private(set) var change: V1.AuthorityChange?
    package private(set) var outlook: (now: QuorumOutlook, after: QuorumOutlook)?
    /// The devices that the departing or suspended member has suspended as their sponsor.
    package private(set) var suspendedDevices: [DeviceID] = []
    private let comments: [V1.ProposalComment]
    private let seats: [V1.Seat]
    private var accounts: [AccountID: V1.Account] = [:]

    package static func all(
        _ proposals: [V1.Proposal], _ changes: [V1.AuthorityChange], in membership: Membership,
        _ client: NodeClient
    ) async throws -> [Ballot] {
        var ballots: [Ballot] =
            changes.map { Ballot($0, membership) }
            + proposals.map { Ballot($0, membership, at: client.clock.now) }
        guard !ballots.isEmpty else { return [] }
        let accounts: [AccountID: V1.Account] = try await client.accounts(
            Set(ballots.flatMap { $0.voters + $0.subjects + [$0.proposer] }))
        var suspended: [AccountID: [DeviceID]] = [:]
        for index in ballots.indices {
            ballots[index].accounts = accounts
            if let change = ballots[index].change {
                ballots[index].votes = membership.seats.count {
                    change.approvals.contains($0.account) && accounts[$0.account]?.status == .active
                }
            }
            // A removed member's suspensions stay too.
            for member in ballots[index].subjects where accounts[member]?.kind.mayHoldSeats == true
            {
                if suspended[member] == nil {
                    suspended[member] = try await client.devices(suspendedBy: member)
                }
                ballots[index].suspendedDevices += suspended[member, default: []]
            }
        }
        return ballots
    }

    /// Nil unless a proposal or change of that number is open.
    package static func open(_ number: LogIndex, _ client: NodeClient) async throws -> Ballot? {
        let membership: Membership = try await .init(client)
        let proposals: [V1.Proposal] = try await [client.find(.proposal(number))].compactMap(\.self)
        return try await all(
            proposals.filter { $0.status == .open },
            membership.changes.filter { $0.change == number.rawValue }, in: membership, client
        ).first
    }

    private init(_ proposal: V1.Proposal, _ membership: Membership, at now: Timestamp) {
        self.proposal = proposal
        number = proposal.entry
        proposer = proposal.proposer
        approvals = proposal.approvals
        comments = proposal.comments ?? []
        votes = proposal.votes
        quorum = proposal.quorum
        seats = membership.seats
        schedule = V1.ProposalChanged.nextStep(
            opens: proposal.opens, expires: proposal.expires, isEmergency: proposal.emergency,
            at: now)
    }

    private init(_ change: V1.AuthorityChange, _ membership: Membership) {
        self.change = change
        number = LogIndex(change.change)
        proposer = change.proposer ?? .initiative
        approvals = change.approvals
        comments = change.comments ?? []
        votes = membership.seats.count { change.approvals.contains($0.account) }
        quorum = membership.quorum
        seats = membership.seats
        schedule = Phrase(
            "It takes effect {time} (UTC) at the earliest.", ["time": change.effective])
        outlook = membership.outlook(for: change.seatChanges, at: change.effective)
    }

    /// The accounts with a seat.
    package var voters: [AccountID] { Set(seats.map(\.account)).sorted() }
    package var halts: Bool { outlook?.after.halts == true }

    package var title: Phrase {
        if let proposal { return Phrase(described: proposal.title) }
        guard let first = change?.changes.first, change?.changes.count == 1,
            let subject = subjects.first, first.seat == nil || first.to == nil
        else { return Phrase("Change the authorities?") }
        let name: PhraseValue = .user(name(of: subject))
        return first.to == nil
            ? Phrase("Remove {name} as an authority?", ["name": name])
            : Phrase("Add {name} as an authority?", ["name": name])
    }

    package var values: [(label: Phrase, old: String?, new: String)] {
        (proposal?.values ?? []).map {
            (Phrase(described: $0.label), $0.old.map(withNames), withNames($0.new))
        }
    }

    /// A sentence for each seat that changes, with the vote key that comes or goes.
    package var seatChanges: [(sentence: Phrase, voteKey: PublicKey?)] {
        (change?.changes ?? []).map { change in
            let old: PhraseValue = .user(change.seat ?? "")
            guard let seat = change.to else {
                return (
                    Phrase("The node {node} loses its seat.", ["node": old]),
                    seats.first { $0.name == change.seat }?.voteKey
                )
            }
            let node: PhraseValue = .user(seat.name)
            let owner: PhraseValue = .user(name(of: seat.account))
            let sentence: Phrase =
                change.seat == nil
                ? Phrase("The node {node} of {name} gets a seat.", ["node": node, "name": owner])
                : Phrase(
                    "The seat of {old} goes to the node {node} of {name}, with new keys.",
                    ["old": old, "node": node, "name": owner])
            return (sentence, seat.voteKey)
        }
    }

    package func name(of account: AccountID) -> String {
        accounts[account]?.legalName.map { "\($0) (\(account))" } ?? account.description
    }

    /// The proposer's words, or else the reason that is part of a suspension.
    package var why: String? {
        reason(of: proposer) ?? proposal?.values.first { $0.name == "reason" }?.new
    }

    package func reason(of account: AccountID) -> String? {
        comments.first { $0.account == account && !$0.reason.isEmpty }?.reason
    }

    package func isRejected(by account: AccountID) -> Bool {
        comments.contains { $0.account == account && $0.against }
    }

    package func vote(of account: AccountID) -> Phrase {
        if approvals.contains(account) { return Phrase("Has approved") }
        return isRejected(by: account) ? Phrase("Votes no") : Phrase("Has not voted")
    }

    /// The accounts that it is about.
    private var subjects: [AccountID] {
        guard let change else {
            return (proposal?.values ?? []).flatMap {
                Self.accounts(in: $0.new) + Self.accounts(in: $0.old ?? "")
            }
        }
        return change.changes.flatMap { change in
            [seats.first { $0.name == change.seat }?.account, change.to?.account].compactMap(\.self)
        }
    }

    /// Empty unless the whole value is a list of accounts.
    private static func accounts(in value: String) -> [AccountID] {
        let found: [AccountID] = value.split(separator: ", ").compactMap {
            AccountID(argument: String($0))
        }
        return found.map(\.description).joined(separator: ", ") == value ? found : []
    }

    private func withNames(_ value: String) -> String {
        let named: [String] = Self.accounts(in: value).map { id in
            accounts[id].map { "\(name(of: id)), \($0.kind.label)" } ?? id.description
        }
        return named.isEmpty ? value : named.joined(separator: "; ")
    }
}

extension NodeClient {
    /// A sponsor's suspensions have no end, and outlast its seat.
    fileprivate func devices(suspendedBy member: AccountID) async throws -> [DeviceID] {
        var named: Set<DeviceID> = []
        for entry in try await all(.transactions(account: member, action: .suspendDevice)) {
            if case .suspendDevice(let action) = entry.action { named.insert(action.device) }
        }
        return try await devices(named.sorted()).filter {
            $1.suspension?.by == member && $1.suspension?.lapses == nil
        }.keys.sorted()
    }
}
