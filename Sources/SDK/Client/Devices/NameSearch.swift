import Intake
import LedgerSchema
import Primitives

/// Looks names up under the kinds of hash that their owners have, one kind after the other, so
/// that a name costs a second look-up only if the first one missed.
struct NameSearch<Device> {
    private var missing: [AccountID: [ExternalID]]
    private(set) var found: [ExternalID: Device] = [:]
    /// The owners of whom a name that was not found may be registered all the same.
    private(set) var obstacles: [AccountID: ClientFailure] = [:]
    private var tried: [AccountID: [NameSecret?]] = [:]
    private let owner: (Device) -> AccountID
    private let lookUp: ([Digest]) async throws -> [Device?]

    /// - Parameter lookUp: returns the device of each hash.
    init(
        _ names: [AccountID: [ExternalID]], owner: @escaping (Device) -> AccountID,
        lookUp: @escaping ([Digest]) async throws -> [Device?]
    ) {
        missing = names.filter { !$0.value.isEmpty }
        self.owner = owner
        self.lookUp = lookUp
    }

    /// A name counts as unknown only after the node has confirmed that there is no further kind.
    mutating func run(_ client: NodeClient) async throws {
        let (latest, requested) = try await client.latestNamings(of: missing.keys.sorted())
        try await search(latest)
        let renewed: [DeviceNaming] = try await client.namings(
            of: missing.keys.filter { !requested.contains($0) }.sorted())
        try await search(renewed)
        for naming in latest + renewed where missing[naming.owner] != nil {
            obstacles[naming.owner] = naming.obstacle
        }
    }

    private mutating func search(_ namings: [DeviceNaming]) async throws {
        while true {
            var asked: [(owner: AccountID, ids: [ExternalID])] = []
            var hashes: [Digest] = []
            for naming in namings {
                let done: [NameSecret?] = tried[naming.owner] ?? []
                guard let secret = naming.usedSecrets.first(where: { !done.contains($0) }),
                    let ids = missing.removeValue(forKey: naming.owner)
                else { continue }
                tried[naming.owner] = done + [secret]
                asked.append((naming.owner, ids))
                hashes += ids.map { naming.hash(of: $0, with: secret) }
            }
            guard !asked.isEmpty else { return }
            var devices: ArraySlice<Device?> = try await lookUp(hashes)[...]
            for (account, ids) in asked {
                for (id, device) in zip(ids, devices) {
                    // The ledger cannot check a hash, so another account may have registered it.
                    if let device, owner(device) == account {
                        found[id] = device
                    } else {
                        missing[account, default: []].append(id)
                    }
                }
                devices = devices.dropFirst(ids.count)
            }
        }
    }
}
