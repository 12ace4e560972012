import Client
import Foundation
import HTTPTypes
import Intake
import Ledger
import LedgerSchema
import Localization
import PortalCore
import PortalImports
import Primitives
import SwiftProtobuf
import Wire
import Workflows

extension PlatformRequest {
    /// A device counts as reporting if its latest reading ended this recently.
    private static let reportingSeconds: UInt64 = 35 * Timestamp.secondsPerDay
    private static let changeTries: Int = 10

    func registerDevice() async throws -> PlatformJSON {
        let signer: Signer = try await signer(.devices, for: account)
        let row: DeviceRow = try body.json.fields.device()
        // If one device's name were another's serial number, readings could go to the wrong one.
        let names: Set<String> = [row.writtenName, row.meterSerial ?? row.writtenName]
        for (name, other) in try await directory.devices(named: names, of: account)
        where try await load(other.id).record.value.status == .active {
            if try await client.latestNaming(of: account).isName(row.externalID, of: other.hash) {
                // Completes an earlier request that became final after its timeout.
                try await store.remember([(other.hash, row.writtenName)], of: account)
                try await KeptProfiles.deliverEarlier(signer)
            }
            throw Self.duplicate(name)
        }
        let outcome: DeviceOutcome? = try await directory.register(
            [row], by: signer, channel: .api, acceptsDoubts: query.flag("acceptdoubts")
        ).first
        if let problem = outcome?.refusal?.problem, problem.remedy != .update { throw problem }
        guard outcome?.status == .registered, let id = outcome?.device else {
            throw Self.duplicate(row.writtenName)
        }
        return try await changed(id)
    }

    /// A change repeats the details that it leaves alone, so it starts again after a colleague's.
    func changeDevice() async throws -> PlatformJSON {
        for _ in 1..<Self.changeTries {
            do {
                return try await changeDeviceAsRead()
            } catch ClientFailure.refused(let reason) where reason.code == .conditionOutdated {
                continue
            }
        }
        return try await changeDeviceAsRead()
    }

    private func changeDeviceAsRead() async throws -> PlatformJSON {
        let device: PlatformDevice = try await load(device(changedWith: .devices).id)
        var signer: Signer = service.context.signer(device.owner, caller.key)
        signer.isConfirmed = try query.flag("acceptdoubts")
        // Scripts send back all that they have read, so only differences count.
        let shown: PlatformFields = device.json.fields
        var changes: [String: String] = body.json.members.filter { $0.value != .null }
            .mapValues(\.cell).filter { $0.value != shown[$0.key] ?? "" }
        changes["projectName"] = changes["projectName"] ?? changes["siteName"]
        try await requireSameNames(device, PlatformFields(changes))
        var details: ProtoDeviceDetails = try details(of: device, after: changes)
        var profiles: [Profile] = []
        changes = changes.filter { PlatformFields.privateDeviceFields.contains($0.key) }
        if !changes.isEmpty {
            guard device.profile != nil || details.profileRoot.isEmpty else {
                throw PlatformError(
                    .conflict, "This node lacks the device's private data, so it cannot change it.")
            }
            let fields: [Profile.Field] = PlatformFields(
                changes.merging(device.profile ?? [:]) { new, _ in new }
            )
            .cells.map { Profile.Field(name: $0, value: $1, salt: UInt8.salt()) }
            profiles = Profile(fields: fields).map { [$0] } ?? []
        }
        let isRevision: Bool = details != device.details
        guard isRevision || !changes.isEmpty else { return try await changed(device.record.id) }
        if !changes.isEmpty { details.profileRoot = Data(profiles.first?.root.bytes ?? []) }
        let action: ProtoTransactionBody.OneOf_Action =
            isRevision
            ? .updateDevice(try await revision(of: device, to: details))
            : .commitProfile(
                .with { ($0.device, $0.root) = (device.record.id.rawValue, details.profileRoot) })
        try await KeptProfiles.keeping(profiles, signer) { kept in
            do {
                _ = try await signer.run(.init("update-device", roles: .devices), channel: .api) {
                    $0.require(unchanged: .device(device.record.id))
                    guard try await load(device.record.id).details == device.details else {
                        throw ClientFailure.refused(.init(.conditionOutdated))
                    }
                    $0.add(action)
                }
            } catch let doubt as Unconfirmed {
                throw ImportProblem(doubt.phrase, remedy: .acceptDoubts)
            }
            try await client.upload(profiles, kept?.path)
        }
        return try await changed(device.record.id)
    }

    private func requireSameNames(_ device: PlatformDevice, _ changes: PlatformFields) async throws
    {
        if let id = changes["externalId"].flatMap(ExternalID.init(platformName:)),
            try await client.device(named: id, of: device.owner)?.id != device.record.id
        {
            throw PlatformError(.conflict, "A device's externalId cannot be changed.")
        }
        if let serial = changes["serialNumber"].flatMap(PlatformFields.firstSerial),
            DeviceNaming.hash(ofMeter: serial) != Digest(bytes: device.details.meterHash)
        {
            throw PlatformError(.conflict, "Record a new meter on the device's page in the portal.")
        }
    }

    private func details(of device: PlatformDevice, after changes: [String: String]) throws
        -> ProtoDeviceDetails
    {
        var fields: PlatformFields = device.json.adding(device.publicJSON.members).fields
        let before: DeviceRow = try fields.device()
        fields.cells.merge(PlatformFields(changes).cells) { $1 }
        let after: DeviceRow = try fields.device()
        guard after.details != before.details else { return device.details }
        let doubts: [Phrase] = after.doubts.filter { !before.doubts.contains($0) }
        guard try doubts.isEmpty || query.flag("acceptdoubts") else {
            throw ImportProblem(Phrase(sentences: doubts), remedy: .acceptDoubts)
        }
        let old: ProtoDeviceDetails = device.details
        var new: ProtoDeviceDetails = after.details.completed(from: old)
        new.meterHash = old.meterHash
        new.meterKey = old.meterKey
        new.profileRoot = old.profileRoot
        // The platform's flag cannot say whether export is allowed.
        if after.details.grid == before.details.grid { new.grid = old.grid }
        return new
    }

    /// No reading may span two capacities, so a new one starts where the next reading will.
    private func revision(of device: PlatformDevice, to details: ProtoDeviceDetails) async throws
        -> ProtoUpdateDevice
    {
        let id: DeviceID = device.record.id
        var start: Timestamp?
        if details.capacityWatts != device.details.capacityWatts,
            let end = try await client.latest(of: [id])[id]?.end, end > device.record.effective,
            end.rawValue + Self.reportingSeconds > client.clock.seconds
        {
            start = end
        } else if device.record.effective >= client.clock.now {
            // The ledger takes one revision a second.
            try await Task.sleep(for: .seconds(1))
        }
        return try await DeviceEditor.revision(of: id, from: start, client) { _ in details }
    }

    private func changed(_ id: DeviceID) async throws -> PlatformJSON {
        try await json(of: id).adding([
            "ignoredFiles": .array(body.ignoredFiles.map { .string($0) })
        ])
    }

    private static func duplicate(_ name: String) -> PlatformError {
        PlatformError(.conflict, "A device \(name) already exists in this organization.")
    }
}
