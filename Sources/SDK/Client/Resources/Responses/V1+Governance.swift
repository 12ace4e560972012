package import LedgerSchema
package import Primitives
package import Wire

extension V1 {
    /// The network's parameters from a given time.
    package struct ParametersChange: Response {
        package let effective: Timestamp
        package let parameters: ProtoParameters
        package let status: GovernanceStatus?
    }

    /// A country's expected solar yield from a given time.
    package struct Yield: Response {
        package let country: CountryCode
        package let effective: Timestamp
        package let kilowattHoursPerKilowattPeak: UInt64
        package let monthFactorsPPM: [UInt64]
        package let source: String
        package let status: GovernanceStatus?
    }

    /// The quorum and fees from a given time.
    package struct PolicyChange: Response {
        package let effective: Timestamp
        package let policy: RoutePolicy
    }

    /// The attestation quorum and the market's fees.
    package struct RoutePolicy: Response {
        package let attestorBond: Units?
        package let auditors: Int
        package let burnPPM: UInt64
        package let buyerFeePPM: UInt64
        package let floor: Units
        package let operators: Int
        package let sellerFeePPM: UInt64
        package let treasury: AccountID
    }

    /// The authorities of an epoch.
    package struct AuthoritySet: Response {
        package let authorities: [Seat]
        package let epoch: UInt64
        package let hash: Digest
        package let quorum: Int
        package let seatsAtOnce: Int
        package let status: GovernanceStatus?
    }

    /// An authority and its keys.
    package struct Seat: Response, Equatable {
        package let account: AccountID
        package let logKey: PublicKey
        package let name: String
        package let tlsKey: PublicKey
        package let voteKey: PublicKey
    }

    /// A proposal to change the authorities.
    package struct AuthorityChange: Response {
        package let approvals: [AccountID]
        package let boundary: UInt64?
        package let change: UInt64
        package let changes: [SeatChange]
        package let effective: Timestamp
        package let epoch: UInt64?
        package let refusal: String?
        package var proposer: AccountID?
        package let status: ProtoAuthorityChangeStatus
        package var comments: [ProposalComment]?
    }

    /// An added, removed or replaced authority.
    package struct SeatChange: Response {
        package let seat: String?
        package let to: Seat?
    }

    /// An account's applications for a seat.
    package struct AuthorityJoins: Response {
        package let account: AccountID
        package let joins: [Join]
    }

    /// A newcomer's proof that its node has caught up.
    package struct Join: Response {
        package let entry: LogIndex
        package let blockHash: Digest
        package let height: Height
        package let seat: Seat
        package let time: Timestamp
    }

    /// Two conflicting votes by one authority.
    package struct DoubleVote: Response {
        package let entry: LogIndex
        package let account: AccountID
        package let authority: Seat?
        package let epoch: UInt64
        package let fault: String?
        package let first: Vote
        package let seat: UInt64
        package let second: Vote
        package let time: Timestamp
        package let view: UInt64
    }

    /// An authority's signed vote.
    package struct Vote: Response {
        package let blockHash: Digest?
        package let epoch: UInt64
        package let kind: ProtoVoteKind
        package let parentView: UInt64?
        package let seat: Int
        package let signature: String
        package let view: UInt64
    }
}
