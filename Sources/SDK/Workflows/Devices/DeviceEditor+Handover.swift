package import Client
package import Foundation
package import Intake
import Ledger
package import Localization
package import Primitives
import SwiftProtobuf
package import Wire

/// The changes that need a second party: a sale, and a new meter in an attested pool.
extension DeviceEditor {
    /// The seller's step, which closes the device. A nil time means now.
    package static func sale(of id: DeviceID, to buyer: AccountID, from start: Timestamp?)
        -> ProtoCloseDevice
    {
        var action: ProtoCloseDevice = closing(of: id, from: start)
        action.buyer = buyer.rawValue
        return action
    }

    /// The warning that both parties get before they sign; nil if energy needs no approval, and
    /// the device has none.
    package static func warning(beforeSelling device: V1.Device, _ client: NodeClient) async throws
        -> Phrase?
    {
        let hasApprovals: Bool = try await client.parametersInForce().approvalsFrom > 0
        guard hasApprovals || device.coverage != nil else { return nil }
        return Phrase(
            """
            An approval does not pass to the buyer. After taking the device over, the buyer sends \
            its papers to a reviewer, and its energy waits for the new approval.
            """)
    }

    /// The buyer's step, which registers a successor with the same details and meter.
    package static func succession(of sold: V1.Device, named name: ExternalID, by signer: Signer)
        async throws -> ProtoRegisterDevices
    {
        let buyer: AccountID = signer.account
        // The ledger would first object to the id and the meter, which another device has.
        if let successor = sold.successor {
            throw ClientFailure.refused(
                Phrase(
                    "{device} was already taken over, as {successor}.",
                    ["device": sold.id.description, "successor": successor.description]))
        }
        guard sold.buyer == buyer else {
            throw ClientFailure.refused(
                FailureReason(
                    .saleInvalid,
                    Phrase(
                        "{device} was not sold to {account}.",
                        ["device": sold.id.description, "account": buyer.description])))
        }
        guard let details = sold.details else {
            throw ClientFailure.failed(
                Phrase("The node describes this device in an unknown format."))
        }
        // The ledger compares only hashes, and the name may have a plain one.
        guard try await signer.client.device(named: name, of: buyer) == nil else {
            throw ClientFailure.refused(FailureReason(.externalIDInUse))
        }
        let hash: Digest = try await signer.client.latestNaming(of: buyer).newHash(of: name)
        var registration: ProtoDeviceRegistration = .init()
        registration.externalIDHash = Data(hash.bytes)
        registration.details = details
        // The profile is the seller's, who may erase it.
        registration.details.profileRoot = Data()
        registration.succeeds = sold.id.rawValue
        var action: ProtoRegisterDevices = .init()
        action.devices = [registration]
        return action
    }

    /// A new meter in an attested pool, which a metering operator must sign too.
    package static func attestedMeter(
        of id: DeviceID, hash: Data, at time: Timestamp, firstWattHours: UInt64
    ) -> ProtoReplaceMeter {
        var action: ProtoReplaceMeter = .init()
        action.device = id.rawValue
        action.at = time.rawValue
        action.meterHash = hash
        action.firstCounter = firstWattHours
        return action
    }
}
