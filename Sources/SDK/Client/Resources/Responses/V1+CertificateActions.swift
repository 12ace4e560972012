package import Primitives
package import Wire

extension V1 {
    /// Issues the D-RECs of attested readings.
    package struct IssueEnergy: Response {
        package let verification: LogIndex
    }

    /// Issues the D-RECs of deferred readings.
    package struct Mint: Response {
        package let evidence: LogIndex
        package let owner: AccountID?
        package let usesAllowance: Bool?
    }

    /// Transfers D-RECs.
    package struct Trade: Response {
        package let ranges: [DRECRange]
        package let to: AccountID
    }

    /// Redeems D-RECs for a beneficiary.
    package struct Redeem: Response {
        package let beneficiary: String
        package let location: CountryCode
        package let periodEnd: Timestamp
        package let periodStart: Timestamp
        package let purpose: String
        package let ranges: [DRECRange]
    }

    /// Records a claim, its predecessors, and the earlier redemptions that it takes.
    package struct RecordClaim: Response {
        package let claim: Digest
        package let redemptions: [LogIndex]
        package let replaces: [Digest]
    }

    /// Withdraws D-RECs without a claim.
    package struct Retire: Response {
        package let ranges: [DRECRange]
        package let reason: ProtoRetirementReason
    }

    /// Requests the future energy of devices.
    package struct Reserve: Response {
        package let allOrNone: Bool
        package let answerBy: Timestamp?
        package let devices: [ProtoDeviceRange]
        package let end: Timestamp
        package let frequency: ProtoFrequency
        package let lateSeconds: UInt64
        package let localDays: Bool?
        package let start: Timestamp
        package let targetKilowattHours: UInt64
    }

    /// Commits devices to a reservation, or declines.
    package struct AnswerReservation: Response {
        package let declined: Bool
        package let devices: [ProtoDeviceRange]
        package let reservation: LogIndex
    }

    /// Changes a reservation's devices or end.
    package struct ChangeReservation: Response {
        package let add: [ProtoDeviceRange]
        package let end: Timestamp?
        package let release: [ProtoDeviceRange]
        package let reservation: LogIndex
    }

    /// Requests certificates from a registry.
    package struct RequestCertificates: Response {
        package let programme: UInt64
        package let range: DRECRange
    }

    /// Records a registry's decision.
    package struct AnchorCertificates: Response {
        package let block: String?
        package let document: Digest?
        package let issued: Timestamp?
        package let number: UInt64?
        package let range: DRECRange
        package let refused: Bool
    }

    /// Records a retirement at a registry.
    package struct AnchorRetirement: Response {
        package let id: String
        package let document: Digest
        package let range: DRECRange
        package let retired: Timestamp
    }

    /// Offers certificates for sale.
    package struct MakeOffer: Response {
        package let least: UInt64
        package let price: Units
        package let quote: Quote?
        package let range: DRECRange
        package let until: Timestamp
    }

    /// Ends an offer.
    package struct WithdrawOffer: Response {
        package let offer: LogIndex
    }

    /// Changes an offer's expiry.
    package struct ExtendOffer: Response {
        package let offer: LogIndex
        package let until: Timestamp
    }

    /// Reduces an offer's quantity.
    package struct ReduceOffer: Response {
        package let offer: LogIndex
        package let units: UInt64
    }

    /// Buys from an offer.
    package struct Buy: Response {
        package let atMost: Units
        package let offer: LogIndex
        package let units: UInt64
    }

    /// Transfers units of account.
    package struct TransferUnits: Response {
        package let amount: Units
        package let to: AccountID
    }
}
