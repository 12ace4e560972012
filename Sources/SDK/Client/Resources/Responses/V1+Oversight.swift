package import Primitives
package import Wire

extension V1 {
    /// A valid review of the papers of an account or a device.
    package struct Approval: Response {
        package let reviewer: AccountID
        package let document: LogIndex
        package let time: Timestamp
        package var productLine: Bool?
    }

    /// The readings of a device that its approval covers.
    package struct Coverage: Response {
        package let firstDay: Timestamp
        package let capacityWatts: UInt64
        package let meterChecked: Timestamp?
        package var until: Timestamp?
    }

    /// The suspension of an account or a device.
    package struct Suspension: Response {
        package let by: AccountID
        package let reason: ProtoSuspensionReason
        package let time: Timestamp
        package var lapses: Timestamp?
    }

    /// An account's recovery setting, and a pending change of its takeover key.
    package struct Recovery: Response {
        package let allowed: Bool
        package let pendingKey: PublicKey?
        package let proposer: AccountID?
        package let due: Timestamp?
        package let vetoed: Timestamp?
        package let takenOver: Timestamp?
    }

    /// Approves an account or devices, or revokes that.
    package struct ReviewDocument: Response {
        package let document: LogIndex
        package let commitment: Digest?
        package let account: AccountID?
        package let devices: [ProtoDeviceRange]
        package let revoke: Bool
        package let firstDay: Timestamp?
        package let checkedMeters: Bool?
        package var seenBefore: LogIndex?
    }

    /// A new sponsor's consent, or the client's change.
    package struct ChangeSponsor: Response {
        package let client: AccountID?
        package let former: AccountID?
        package let sponsor: AccountID?
    }

    /// Suspends a device, or reinstates it if there is no reason.
    package struct SuspendDevice: Response {
        package let device: DeviceID
        package let reason: ProtoSuspensionReason?
    }

    /// Proposes a takeover key, or cancels a proposal.
    package struct ReplaceTakeoverKey: Response {
        package let account: AccountID
        package let key: PublicKey?
        package let allowsRecovery: Bool
        package var legalName: String?
    }

    /// Papers were approved, or the approval was revoked.
    package struct DocumentReviewed: Event {
        package let document: LogIndex
        package let account: AccountID
        package let devices: UInt64
        package let revoked: Bool
    }

    /// A suspension began or ended.
    package struct SuspensionChanged: Event {
        package let account: AccountID
        package let device: DeviceID?
        package let reason: ProtoSuspensionReason?
    }

    /// An account's recovery changed.
    package struct RecoveryChanged: Event {
        package let account: AccountID
        package let key: PublicKey?
        package let due: Timestamp?
        package let allowed: Bool
        package let cancelled: Bool
    }
}
