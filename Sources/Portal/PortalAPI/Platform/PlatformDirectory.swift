import Client
import Foundation
import Intake
import PortalCore
import PortalImports
import Primitives
import Wire

/// Finds and registers devices under the names that the platform's scripts use.
///
/// The ledger has hashes of external ids and serial numbers, so the portal stores neither for this.
struct PlatformDirectory: Sendable {
    let client: NodeClient
    let store: PortalStore
    let network: Digest

    /// Tries each name as external id, serial number and UUID. Only a UUID finds others' devices.
    func devices(named names: Set<String>, of owner: AccountID) async throws -> [String:
        NamedDevice]
    {
        let ids: [String: ExternalID] = names.reduce(into: [:]) {
            $0[$1] = ExternalID(platformName: $1)
        }
        let known: [ExternalID: NamedDevice] = try await devices(Array(ids.values), of: owner)
        var found: [String: NamedDevice] = ids.compactMapValues { known[$0] }
        for name in names where found[name] == nil {
            found[name] = try await device(serial: name, of: owner)
            guard found[name] == nil, UUID(uuidString: name) != nil else { continue }
            let former: DeviceID? = try await store.device(formerUUID: name)
            found[name] = try await device(
                former ?? PlatformID.number(inUUID: name, network: network).map { DeviceID($0) })
        }
        return found
    }

    func devices(_ ids: [ExternalID], of owner: AccountID) async throws -> [ExternalID: NamedDevice]
    {
        try await client.devices(named: ids, of: owner).mapValues {
            NamedDevice(id: $0.id, owner: owner, hash: $0.nameHash)
        }
    }

    func device(number text: String) async throws -> NamedDevice? {
        guard let id = UInt64(decimal: text), id <= CanonicalJSON.largestInteger else { return nil }
        return try await device(store.devices(platformIDs: [id])[id])
    }

    private func device(_ id: DeviceID?) async throws -> NamedDevice? {
        guard let id, id.rawValue > 0 else { return nil }
        return try await client.find(.device(id)).flatMap(NamedDevice.init)
    }

    /// The device that has the meter now, or else the last one that was closed with it.
    private func device(serial: String, of owner: AccountID) async throws -> NamedDevice? {
        guard let hash = PlatformFields.firstSerial(serial).flatMap(DeviceNaming.hash(ofMeter:))
        else { return nil }
        let own: [V1.Device] = try await client.all(.devices(meterHash: hash)).filter {
            $0.owner == owner && $0.meterHash == hash
        }
        return (own.first { $0.status == .active } ?? own.max { $0.id < $1.id })
            .flatMap(NamedDevice.init)
    }

    /// Registers the rows that are new, and stores the names of all that exist afterwards.
    func register(
        _ rows: [DeviceRow], by signer: Signer, channel: ProtoChannel, acceptsDoubts: Bool
    ) async throws -> [DeviceOutcome] {
        var outcomes: [DeviceOutcome] = []
        var importer: DeviceImport = DeviceImport(
            try await signer.forManyTransactions(), channel: channel, acceptsDoubts: acceptsDoubts
        ) { outcomes.append($0) }
        for batch in rows.batched(upTo: DeviceImport.batchSize) {
            try await importer.register(batch.map { .success($0) })
        }
        try await store.remember(namesIn: outcomes, of: signer.account)
        return outcomes
    }
}

extension NamedDevice {
    fileprivate init?(_ device: V1.Device) {
        guard let hash = device.externalIdHash else { return nil }
        self.init(id: device.id, owner: device.owner, hash: hash)
    }
}
