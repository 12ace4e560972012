package import Client
import Foundation
import Ledger
package import Localization
package import Primitives
import SwiftProtobuf
package import Wire

/// Changes an owner's registered devices. A nil time means now.
package enum DeviceEditor {
    /// The action that changes a device's latest details, which may not be in force yet.
    package static func revision(
        of id: DeviceID, from start: Timestamp?, _ client: NodeClient,
        _ change: (ProtoDeviceDetails) throws -> ProtoDeviceDetails
    ) async throws -> ProtoUpdateDevice {
        guard let old = try await client.first(.revisions(of: id))?.details else {
            throw ClientFailure.failed(
                Phrase("The node describes this device in an unknown format."))
        }
        var update = ProtoUpdateDevice()
        (update.device, update.effective) = (id.rawValue, start?.rawValue ?? 0)
        update.details = try change(old)
        return update
    }

    /// The warning for a change that ends a device's approval; nil if it keeps it.
    package static func warning(
        beforeChanging id: DeviceID, _ client: NodeClient,
        _ change: (inout ProtoDeviceDetails) throws -> Void
    ) async throws -> Phrase? {
        guard let device = try await client.find(.device(id)), let coverage = device.coverage,
            let old = device.details
        else { return nil }
        var new: ProtoDeviceDetails = old
        try change(&new)
        let losesMeter: Bool =
            coverage.meterChecked != nil
            && (new.meterHash != old.meterHash || new.meterKey != old.meterKey)
        guard
            losesMeter || new.capacityWatts > coverage.capacityWatts
                || new.endsApproval(of: old)
        else { return nil }
        return Phrase(
            "The approval of {id} does not cover this change. A reviewer must approve it again.",
            ["id": id.description])
    }

    package static func newMeter(of id: DeviceID, _ serialHash: Digest) -> ProtoHandOverMeter {
        .with { ($0.device, $0.meterHash) = (id.rawValue, Data(serialHash.bytes)) }
    }

    package static func closing(of id: DeviceID, from end: Timestamp?) -> ProtoCloseDevice {
        .with { ($0.device, $0.effective) = (id.rawValue, end?.rawValue ?? 0) }
    }

    /// Adds a step for each device that is still open.
    ///
    /// - Parameters:
    ///   - ids: ascending.
    ///   - owner: the signer for a device, if that is not the plan's.
    package static func close(
        _ ids: [DeviceID], in plan: Plan, _ client: NodeClient,
        by owner: (V1.Device) -> Signer? = { _ in nil },
        from end: (V1.Device) async throws -> Timestamp?
    ) async throws {
        var rest: [DeviceID] = ids
        if case .closeDevice(let last) = plan.earlier.last?.action {
            rest.removeAll { $0 <= last.device }
        }
        for batch in rest.batched(upTo: LedgerLimits.groupSteps) where !plan.isFull {
            let devices: [DeviceID: V1.Device] = try await client.devices(batch)
            var candidates: [Plan.Candidate] = []
            for device in batch.compactMap({ devices[$0] }) where device.status == .active {
                let action: ProtoCloseDevice = closing(of: device.id, from: try await end(device))
                candidates.append(.init(.closeDevice(action), by: owner(device)))
            }
            try await plan.add(asManyAsFit: candidates)
        }
    }
}
