package import Primitives
package import Wire

extension V1 {
    /// Devices received consecutive ids.
    package struct DevicesRegistered: Event {
        package let count: Int
        package let first: DeviceID
    }

    /// A device was revised or closed.
    package struct DeviceChanged: Event {
        package let device: DeviceID
        package let effective: Timestamp
        package let status: ProtoDeviceStatus
    }

    /// Devices joined or left an attested project.
    package struct DevicesAssigned: Event {
        package let count: Int
        package let from: Timestamp
        package let project: PoolID?
    }

    /// A project received its id.
    package struct ProjectCreated: Event {
        package let country: CountryCode
        package let owner: AccountID
        package let project: PoolID
        package let grade: ProtoGrade?
    }

    /// Readings were recorded.
    package struct ReadsAccepted: Event {
        package let count: Int
        package let deferred: Bool
        package let readsRoot: Digest
        package let wattHours: UInt64
        package let windowsRoot: Digest?
    }

    /// Recorded readings were withdrawn.
    package struct ReadsWithdrawn: Event {
        package let entry: LogIndex
        package let count: Int
        package let filled: [SeriesIssue]
        package let lostWattHours: UInt64
        package let skippedKilowattHours: UInt64?
        package let wattHours: UInt64
    }

    /// The energy of readings was added to series.
    package struct EnergyPlaced: Event {
        package let evidence: LogIndex?
        package let issues: [SeriesIssue]
        package let placementsCount: Int
        package let vintages: [VintageRun]?
        package let waitingRows: [RowRun]?
        package let waitingWattHours: UInt64?
    }

    /// The energy of attested readings was added to series.
    package struct EnergyIssued: Event {
        package let filled: [SeriesInterval]
        package let issues: [SeriesIssue]
        package let placementsCount: Int
        package let places: [SeriesInterval]?
        package let shortfall: [SeriesInterval]?
        package let skipped: [RowRun]?
        package let verification: LogIndex
        package let vintages: [VintageRun]?
    }

    /// Issued energy lost its evidence.
    package struct EnergyFrozen: Event {
        package let intervals: [SeriesInterval]
        package let verification: LogIndex
    }

    /// Energy added to a series, and the D-RECs that it completed.
    package struct SeriesIssue: Response {
        package let offsetWattHours: UInt64
        package let owner: AccountID
        package let range: DRECRange?
        package let reservation: LogIndex?
        package let series: SeriesID
        package let wattHours: UInt64
    }

    /// An interval of a series' energy.
    package struct SeriesInterval: Response {
        package let offsetWattHours: UInt64
        package let series: SeriesID
        package let wattHours: UInt64
    }

    /// Consecutive rows of one vintage.
    package struct VintageRun: Response {
        package let count: Int
        package let first: Int
        package let vintage: String
    }

    /// Readings were held, approved or rejected.
    package struct EvidenceReviewed: Event {
        package let evidence: LogIndex
        package let owner: AccountID
        package let status: ProtoReviewStatus
    }

    /// An attestation advanced.
    package struct EvidenceMoved: Event {
        package let attestor: AccountID?
        package let owner: AccountID
        package let reason: ProtoRevocationReason
        package let step: ProtoEvidenceStep
        package let verification: LogIndex
        package let wattHours: UInt64
    }

    /// Lots changed their owner or status.
    package struct LotsMoved: Event {
        package let action: ProtoLotsAction
        package let consumed: [MovedLot]
        package let created: [MovedLot]
    }

    /// A lot that a transaction consumed or created.
    package struct MovedLot: Response {
        package let entry: LogIndex
        package let owner: AccountID
        package let range: DRECRange
        package let status: ProtoLotStatus
    }

    /// A reservation was made, answered or changed.
    package struct ReservationChanged: Event {
        package let buyer: AccountID
        package let declined: UInt64
        package let given: UInt64
        package let reservation: LogIndex
    }

    /// Registry certificates changed their status.
    package struct CertificatesMoved: Event {
        package let programme: UInt64
        package let range: DRECRange
        package let status: ProtoCertificateStatus
    }

    /// Certificates were bought.
    package struct Sold: Event {
        package let burnt: Units
        package let buyer: AccountID
        package let buyerFee: Units
        package let gross: Units
        package let offer: LogIndex
        package let range: DRECRange
        package let seller: AccountID
        package let sellerFee: Units
        package let treasury: Units
    }

    /// Units of account were created or transferred.
    package struct UnitsMoved: Event {
        package let amount: Units
        package let from: AccountID?
        package let to: AccountID
    }
}
