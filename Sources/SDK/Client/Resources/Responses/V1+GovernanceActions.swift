package import Primitives
package import Wire

extension V1 {
    /// Schedules new parameters.
    package struct SetParameters: Response {
        package let effective: Timestamp
        package let parameters: ProtoParameters
    }

    /// Schedules a country's yield.
    package struct SetYield: Response {
        package let country: CountryCode
        package let effective: Timestamp
        package let kilowattHoursPerKilowattPeak: UInt64
        package let monthFactorsPPM: [UInt64]
        package let source: String
    }

    /// Cancels scheduled parameters or a scheduled yield.
    package struct CancelPending: Response {
        package let country: CountryCode?
        package let effective: Timestamp
    }

    /// Proposes a change of the authorities.
    package struct ProposeAuthorityChange: Response {
        package let changes: [SeatChange]
        package let effective: Timestamp
    }

    /// Approves a proposed change.
    package struct ApproveAuthorityChange: Response {
        package let change: UInt64
    }

    /// Withdraws a proposed change.
    package struct WithdrawAuthorityChange: Response {
        package let change: UInt64
    }

    /// Presents a newcomer's keys.
    package struct JoinAuthorities: Response {
        package let authority: String
        package let blockHash: Digest
        package let height: Height
        package let logKey: PublicKey
        package let tlsKey: PublicKey
        package let voteKey: PublicKey
    }

    /// Reports conflicting votes.
    package struct ReportDoubleVote: Response {
        package let first: Vote
        package let second: Vote
    }

    /// Sets the quorum and fees.
    package struct SetRoutePolicy: Response {
        package let effective: Timestamp?
        package let policy: RoutePolicy
        package let units: [UnitShare]
    }

    /// An account's initial units of account.
    package struct UnitShare: Response {
        package let account: AccountID
        package let amount: Units
    }

    /// Adds or changes a programme.
    package struct SetProgramme: Response {
        package let effective: Timestamp?
        package let number: UInt64
        package let programme: ProgrammeTerms
    }

    /// The terms of a registry's programme.
    package struct ProgrammeTerms: Response {
        package let attested: Bool
        package let cadence: ProtoCadence
        package let code: String
        package let country: CountryCode?
        package let currency: String?
        package let highMicroPerMegawattHour: UInt64
        package let lowMicroPerMegawattHour: UInt64
        package let maximumWatts: UInt64?
        package let priceMode: ProtoPriceMode
        package let region: String?
        package let registrars: [AccountID]
        package let registry: String
        package let source: String?
        package let title: String
    }

    /// Lists, delists or bans an attestor.
    package struct SetAttestor: Response {
        package let account: AccountID
        package let banned: Bool
        package let until: Timestamp?
    }
}
