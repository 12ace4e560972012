import LedgerSchema
package import Localization
package import Primitives
import Wire

extension Resource<V1.Proposal> {
    package static func proposal(_ entry: LogIndex) -> Self {
        Self(ProposalRecord.list.path(entry))
    }
}

extension ListResource<V1.Proposal> {
    /// Newest first.
    package static var openProposals: Self {
        Self(ProposalRecord.list, [.proposalStatus: ProtoProposalStatus.open])
    }

    package static var carriedOutProposals: Self {
        Self(ProposalRecord.list, [.proposalStatus: ProtoProposalStatus.carriedOut])
    }
}

extension NodeClient {
    package func receipt(ofRepeated proposal: LogIndex) async throws -> FinalReceipt {
        var receipt: FinalReceipt = try await receipt(of: proposal)
        receipt.isRepeated = true
        return receipt
    }
}

extension FinalReceipt {
    /// The state of the proposal that the transaction made or repeated.
    package func proposalState(at now: Timestamp) -> Phrase? {
        guard isRepeated else { return proposal?.phrase(at: now) }
        return Phrase(
            "Proposal {number} already says this. Members can approve that one.", ["number": entry])
    }

    /// The proposal that the transaction made, in place of carrying its action out.
    package var proposal: V1.ProposalChanged? {
        events.all(V1.ProposalChanged.self).first { $0.proposal == index }
    }
}

extension V1.ProposalChanged {
    /// Where the proposal stands.
    package func phrase(at now: Timestamp) -> Phrase {
        let number: String = proposal.description
        guard status == .open else {
            return status == .carriedOut
                ? Phrase("Proposal {number} is carried out.", ["number": number])
                : Phrase("Proposal {number} has ended.", ["number": number])
        }
        let count: Phrase = Phrase(
            "Proposal {number}: {votes} of {needed} approvals.",
            ["number": number, "votes": approvals, "needed": quorum])
        let next: Phrase = Self.nextStep(
            opens: opens, expires: expires, isEmergency: emergency, at: now)
        return Phrase(sentences: [count, next])
    }

    package static func nextStep(
        opens: Timestamp, expires: Timestamp, isEmergency: Bool, at now: Timestamp
    ) -> Phrase {
        if isEmergency {
            Phrase(
                "The suspension is in force, and lapses {time} (UTC) unless it is confirmed.",
                ["time": expires])
        } else if opens > now {
            Phrase("Voting opens {time} (UTC).", ["time": opens])
        } else {
            Phrase("Voting ends {time} (UTC).", ["time": expires])
        }
    }
}
