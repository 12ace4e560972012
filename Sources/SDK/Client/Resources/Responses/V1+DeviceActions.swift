package import Primitives
package import Wire

extension V1 {
    /// Registers devices.
    package struct RegisterDevices: Response {
        package let devices: [DeviceRegistration]
    }

    /// A device as it was registered.
    package struct DeviceRegistration: Response {
        package let capacityWatts: UInt64
        package let commissioned: Timestamp
        package let country: CountryCode
        package let countsFrom: Timestamp?
        package let dataSource: ProtoDataSource
        package let externalIdHash: Digest?
        package let fuelCode: String
        package let gridConnection: ProtoGridConnection
        package let kind: ProtoDeviceKind
        package let latitudeHundredths: Int
        package let longitudeHundredths: Int
        package let meterHash: Digest?
        package let meterKey: PublicKey?
        package let offTaker: ProtoOffTaker
        package let profileRoot: Digest?
        package let succeeds: DeviceID?
        package let typeCode: String
        package var panelWatts: UInt64?
    }

    /// Revises a device.
    package struct UpdateDevice: Response {
        package let details: DeviceDetails
        package let device: DeviceID
        package let effective: Timestamp
    }

    /// A device's revised properties.
    package struct DeviceDetails: Response {
        package let capacityWatts: UInt64
        package let commissioned: Timestamp
        package let country: CountryCode
        package let dataSource: ProtoDataSource
        package let fuelCode: String
        package let gridConnection: ProtoGridConnection
        package let kind: ProtoDeviceKind
        package let latitudeHundredths: Int
        package let longitudeHundredths: Int
        package let meterHash: Digest?
        package let meterKey: PublicKey?
        package let offTaker: ProtoOffTaker
        package let profileRoot: Digest?
        package let typeCode: String
        package var panelWatts: UInt64?
    }

    /// Closes or sells a device.
    package struct CloseDevice: Response {
        package let buyer: AccountID?
        package let device: DeviceID
        package let effective: Timestamp
    }

    /// Gives a device another meter.
    package struct HandOverMeter: Response {
        package let device: DeviceID
        package let meterHash: Digest?
        package let meterKey: PublicKey?
    }

    /// Replaces the meter of an attested device.
    package struct ReplaceMeter: Response {
        package let at: Timestamp
        package let device: DeviceID
        package let firstCounter: UInt64
        package let meterHash: Digest
        package let meterKey: PublicKey?
    }

    /// Opens an attested project.
    package struct OpenProject: Response {
        package let facility: String
        package let programme: UInt64
        package let region: String?
        package let successor: DeviceID?
        package var country: CountryCode?
        package var attested: Bool?
    }

    /// Moves devices into or out of an attested project.
    package struct AssignDevices: Response {
        package let devices: [DeviceID]
        package let from: Timestamp
        package let project: PoolID?
    }

    /// Records readings.
    package struct SubmitReads: Response {
        package let counters: [CorrectedCounter]?
        package let deferMint: Bool
        package let replaces: [ReplacedReads]?
        package let usesAllowance: Bool?
    }

    /// The recorded rows that a correction replaces.
    package struct ReplacedReads: Response {
        package let entry: LogIndex
        package let rows: [Int]
    }

    /// A meter's counter after a correction.
    package struct CorrectedCounter: Response {
        package let at: Timestamp
        package let device: DeviceID
        package let wattHours: UInt64
    }

    /// Withdraws recorded readings.
    package struct WithdrawReads: Response {
        package let entry: LogIndex
        package let rows: [Int]
    }

    /// Decides on held readings.
    package struct ReviewEvidence: Response {
        package let evidence: LogIndex
        package let verdict: ProtoVerdict
    }

    /// Submits readings for attestation.
    package struct SubmitEvidence: Response {
        package let correctedReads: Int
        package let corrects: LogIndex?
        package let counters: [CorrectedCounter]?
        package let rows: [RowRun]?
    }

    /// Attests submissions.
    package struct Attest: Response {
        package let items: [AttestedReads]
    }

    /// An attested submission.
    package struct AttestedReads: Response {
        package let readsRoot: Digest
        package let verification: LogIndex
    }

    /// Revokes attestations.
    package struct RevokeAttestation: Response {
        package let attestor: AccountID
        package let reason: ProtoRevocationReason
        package let verifications: [LogIndex]
    }
}
