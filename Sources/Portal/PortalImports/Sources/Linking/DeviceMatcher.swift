package import Client
import Foundation
import GRDB
import Intake
import Ledger
import LedgerSchema
package import PortalCore
package import Primitives

/// Finds the devices of an account and its clients by the names that sites or users give them.
package struct DeviceMatcher: Sendable {
    /// Capacity alone suggests a device only in a fleet this small.
    private static let capacityMatchLimit: Int = 1_000
    /// Each batch reads all names of the fleet, and other requests wait meanwhile.
    private static let namesPerBatch: Int = 10_000

    let account: AccountID
    /// The account, and the clients that have delegated metering to it.
    let owners: Set<AccountID>
    let store: PortalStore
    let client: NodeClient

    package init(_ account: AccountID, _ store: PortalStore, _ client: NodeClient) async throws {
        self.account = account
        self.store = store
        self.client = client
        let clients: [AccountID: KeyRoles] = try await client.clientRoles(of: account)
        owners = Set(clients.filter { $0.value.contains(.metering) }.keys).union([account])
    }

    /// The names that belong to exactly one device. An own device's exact name comes first;
    /// otherwise case, blanks and punctuation do not count.
    func devices(named names: [String]) async throws -> [String: DeviceID] {
        var found: [String: DeviceID] = [:]
        try await WorkProgress.forEach(names.batched(upTo: Self.namesPerBatch)) { batch in
            found.merge(try await devices(inBatch: batch)) { $1 }
        }
        return found
    }

    private func devices(inBatch names: [String]) async throws -> [String: DeviceID] {
        let ids: [String: ExternalID] = names.reduce(into: [:]) { $0[$1] = Self.externalID($1) }
        guard !ids.isEmpty else { return [:] }
        let keys: String = String(
            decoding: try JSONEncoder().encode(ids.values.map(Self.key)), as: UTF8.self)
        let stored: [(key: String, hash: Digest?)] = try await store.read(
            """
            SELECT replace(replace(replace(lower(name), ' ', ''), '-', ''), '_', '') AS plain, hash
            FROM device_name WHERE account IN \(list: owners.map(\.rawValue))
                AND name != '' AND plain IN (SELECT value FROM json_each(\(keys)))
            """
        ) { ($0["plain"], Digest(bytes: $0.bytes("hash"))) }
        let similar: [String: Digest] = Dictionary(stored) { _, _ in nil }.compactMapValues(\.self)
        let naming: DeviceNaming = try await client.naming(of: account)
        let candidates: [String: [Digest]] = ids.mapValues { id in
            naming.hashes(of: id) + [similar[Self.key(id)]].compactMap(\.self)
        }
        let found: [Digest: ResolvedDevice] =
            try await client.resolve(Array(Set(candidates.values.joined())))
        return candidates.compactMapValues { hashes in
            hashes.compactMap { found[$0] }.first { owners.contains($0.owner) }?.id
        }
    }

    /// Suggests free devices for sites: by name, or else by a capacity that no other one has.
    ///
    /// - Parameter areAll: whether these are all unlinked sites.
    package func suggestions(for sites: [Site], areAll: Bool) async throws -> [Int64: DeviceID] {
        let named: [String: DeviceID] = try await devices(
            named: sites.flatMap { [$0.title, $0.code] })
        var byDevice: [DeviceID: [Site]] = [:]
        var rest: [Site] = []
        for site in sites {
            if let device = named[site.code] ?? named[site.title] {
                byDevice[device, default: []].append(site)
            } else {
                rest.append(site)
            }
        }
        if areAll, (1...Self.capacityMatchLimit).contains(rest.count) {
            var query: FleetQuery = FleetQuery(TotalsQuery(account, withClients: true))
            query.count = Self.capacityMatchLimit
            let fleet: V1.Fleet = try await client.get(.fleet(query))
            let taken: [DeviceID: Int64] = try await store.connections(
                of: fleet.items.map(\.id), at: account)
            let free: [V1.FleetDevice] = fleet.items.filter {
                $0.activity != .closed && owners.contains($0.owner) && taken[$0.id] == nil
                    && byDevice[$0.id] == nil
            }
            for site in rest where fleet.total <= Self.capacityMatchLimit {
                let alike: [V1.FleetDevice] = free.filter { $0.capacityWatts == site.capacityWatts }
                if alike.count == 1 { byDevice[alike[0].id, default: []].append(site) }
            }
        }
        let taken: [DeviceID: Int64] = try await store.connections(
            of: Array(byDevice.keys), at: account)
        return byDevice.filter { $0.value.count == 1 && taken[$0.key] == nil }
            .reduce(into: [:]) { $0[$1.value[0].id] = $1.key }
    }

    /// A site's name as a device may have it.
    static func externalID(_ name: String) -> ExternalID? {
        ExternalID(written: name)
            ?? ExternalID(
                written: name.split { !$0.isLetter && !$0.isNumber }.joined(separator: " "))
    }

    private static func key(_ id: ExternalID) -> String { id.folded.filter { !" -_".contains($0) } }
}

extension PortalStore {
    /// The connection of each device that has one at this account.
    func connections(of devices: [DeviceID], at account: AccountID) async throws -> [DeviceID:
        Int64]
    {
        var rows: [(DeviceID, Int64)] = []
        for batch in devices.batched(upTo: Site.batchSize) {
            rows += try await read(
                """
                SELECT deviceNumber, connection FROM site INDEXED BY site_by_device
                WHERE deviceNumber IN \(list: batch.map(\.rawValue))
                    AND stage IN ('proposed', 'linked')
                    AND connection IN (SELECT id FROM connection WHERE accountNumber = \(account))
                """
            ) { (DeviceID($0.unsigned("deviceNumber")), $0["connection"]) }
        }
        return Dictionary(rows) { first, _ in first }
    }
}
