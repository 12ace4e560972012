package import LedgerSchema
package import Primitives

extension V1 {
    /// Readings that were submitted for attestation.
    package struct Verification: Response {
        package let entry: LogIndex
        package let account: AccountID
        package let attestations: [Attestation]
        package let correctedBy: LogIndex?
        package let correctedRows: [RowRun]?
        package let corrects: LogIndex?
        package let issuedByEntry: LogIndex?
        package let project: PoolID
        package let readsCount: Int
        package let readsRoot: Digest
        package let status: VerificationStatus?
        package let submitted: Timestamp
        package let wattHours: UInt64
    }

    /// One attestor's confirmation of readings.
    package struct Attestation: Response {
        package let entry: LogIndex
        package let account: AccountID
        package let revokedByEntry: LogIndex?
    }

    /// An account that may attest readings.
    package struct Attestor: Response {
        package let account: AccountID
        package let bannedByEntry: LogIndex?
        package let until: Timestamp
    }

    /// The attestations and registry certificates of a range.
    package struct VerifiedEnergy: Response {
        package let attested: Bool
        package let cancellations: [Cancellation]?
        package let certificates: [Certificate]
        package let freezes: [Freeze]?
        package let frozenWattHours: UInt64
        package let truncated: Bool?
        package let verifications: [Verification]
    }

    /// Energy that has lost its evidence.
    package struct Freeze: Response {
        package let entry: LogIndex
        package let awaited: Bool
        package let cause: FreezeRecord.Cause?
        package let devices: [DeviceID]
        package let end: Timestamp?
        package let range: DRECRange
        package let start: Timestamp?
        package let time: Timestamp
        package let verification: LogIndex
        package let wattHours: UInt64
    }

    /// Consecutive rows of a submission.
    package struct RowRun: Response {
        package let count: Int
        package let first: Int

        package var rows: Range<Int> { first..<first + count }
    }
}
