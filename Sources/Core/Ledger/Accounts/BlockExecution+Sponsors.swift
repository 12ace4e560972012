package import Primitives
package import Wire

extension StateReader {
    /// Nil for an account that still has the sponsor that registered it.
    package func sponsorship(of id: AccountID) throws -> ProtoSponsorshipValue? {
        try message(ProtoSponsorshipValue.self, for: StateKey(.sponsorship, id.rawValue))
    }

    /// The number of today's sponsor; 0 for none.
    func sponsor(of id: AccountID) throws -> UInt64 {
        if let changed = try sponsorship(of: id) { return changed.sponsor }
        return try account(id)?.sponsor ?? 0
    }
}

/// A client changes its sponsor, with the new one's consent (L80).
extension BlockExecution {
    mutating func changeSponsor(_ action: ProtoChangeSponsor, by id: AccountID) throws {
        _ = try authoriseOwnAdmin(of: id)
        guard action.client > 0 else { return try leave(action, as: id) }
        guard action.former == 0, action.sponsor == 0 else {
            throw Refusal(.sponsorNotPermitted, "sponsor", "A consent names only the client.")
        }
        let client: AccountID = .init(action.client)
        try requireMay(id, sponsor: client)
        var dealings: ProtoDealingsValue = try state.dealings(of: id, with: client)
        dealings.consentsUntil = context.time.rawValue + LedgerLimits.consentSeconds
        set(dealings, for: .dealings(of: id, with: client))
    }

    private func requireMay(_ id: AccountID, sponsor client: AccountID) throws {
        guard try requireActiveAccount(id, "sponsor").kind.maySponsor else {
            throw Refusal(.sponsorNotPermitted, "sponsor")
        }
        // The ties of other kinds bind their own clients and their reviews.
        guard try requireAccount(client, "client").kind.mayBeIndividual else {
            throw Refusal(
                .accountKindNotPermitted, "client",
                "Only developers, buyers and on-site generators change their sponsor.")
        }
        guard try state.sponsor(of: client) != id.rawValue else {
            throw Refusal(.alreadySo, "sponsor")
        }
    }

    private mutating func leave(_ action: ProtoChangeSponsor, as id: AccountID) throws {
        let sponsor: AccountID = .init(action.sponsor)
        try requireMay(sponsor, sponsor: id)
        guard try state.sponsor(of: id) == action.former else {
            throw Refusal(.consentInvalid, "former", "That is not the sponsor of \(id).")
        }
        guard try state.dealings(of: sponsor, with: id).consentsUntil >= context.time.rawValue
        else {
            throw Refusal(
                .consentInvalid, "sponsor", "\(sponsor) must first agree to sponsor \(id).")
        }
        try tie(id, to: sponsor)
        var account: ProtoAccountValue = try requireAccount(id, "account")
        if account.delegates.contains(action.former) {
            try endDelegation(to: AccountID(action.former), of: &account, id: id)
        }
        try cancelRecovery(of: id, &account, proposedBy: action.former)
        set(account, for: .account(id))
        var value: ProtoSponsorshipValue = .init()
        value.sponsor = action.sponsor
        value.former = action.former
        value.time = context.time.rawValue
        set(value, for: StateKey(.sponsorship, id.rawValue))
    }

    /// The new sponsor, and those behind an intermediary, never vouch for the client again. They
    /// can still accuse it, or a change would stop a recall.
    private mutating func tie(_ client: AccountID, to sponsor: AccountID) throws {
        let isIntermediary: Bool = try state.account(sponsor)?.kind == .intermediary
        guard let others = try isIntermediary ? state.sponsors(of: sponsor) : [] else {
            throw Refusal(.sponsorNotPermitted, "sponsor", "It has too many intermediaries.")
        }
        for id in [sponsor] + others {
            var dealings: ProtoDealingsValue = try state.dealings(of: id, with: client)
            dealings.acted = true
            dealings.consentsUntil = 0
            set(dealings, for: .dealings(of: id, with: client))
        }
    }
}
