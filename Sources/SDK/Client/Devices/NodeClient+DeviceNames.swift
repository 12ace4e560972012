package import Intake
import Ledger
import LedgerSchema
import Localization
package import Primitives
import Synchronization

/// Finds devices by their owners' names. Without ``nameAccess``, it finds only plain hashes.
extension NodeClient {
    /// The same client, which gets the secrets that this key may have.
    package func findingNames(with key: (any AccountKey)?) -> NodeClient {
        guard let key, nameAccess?.portalPass == nil else { return self }
        var client: NodeClient = self
        client.nameAccess = NameAccess(key: key)
        return client
    }

    /// Asks the node how the names of each owner are hashed now.
    package func namings(of owners: [AccountID]) async throws -> [DeviceNaming] {
        guard let nameAccess else { return owners.map(DeviceNaming.init(plainOf:)) }
        var namings: [DeviceNaming] = []
        for batch in owners.batched(upTo: DevicePeriod.requestLimit) {
            let body: CanonicalJSON = ["account": .array(batch.map { .unsigned($0.rawValue) })]
            let found: V1.NameSecrets = try await post(
                body, to: MemberResource.nameSecrets,
                authorization: nameAccess.authorization(self))
            guard found.items.map(\.account) == batch.map(\.rawValue) else {
                throw ClientFailure.failed(Phrase("The node's response is incomplete."))
            }
            namings += try found.items.map(DeviceNaming.init)
        }
        nameAccess.received.withLock { received in
            for naming in namings { received[naming.owner] = naming }
        }
        return namings
    }

    package func naming(of owner: AccountID) async throws -> DeviceNaming {
        try await namings(of: [owner])[0]
    }

    /// The naming of the latest look-up, which saves a request.
    package func latestNaming(of owner: AccountID) async throws -> DeviceNaming {
        if let known = receivedNaming(of: owner) { known } else { try await naming(of: owner) }
    }

    /// The owner's devices of these names. Unknown names are omitted.
    ///
    /// - Throws: if a name is not found, but may be hidden by a secret that the caller lacks.
    package func devices(named ids: [ExternalID], of owner: AccountID) async throws -> [ExternalID:
        ResolvedDevice]
    {
        let search: NameSearch<ResolvedDevice> = try await search(for: [owner: ids])
        if let obstacle = search.obstacles[owner] { throw obstacle }
        return search.found
    }

    /// The same of one name, with the device's whole record from the public port.
    package func device(named id: ExternalID, of owner: AccountID) async throws -> V1.Device? {
        let search: NameSearch<V1.Device> = try await search(for: id, of: owner)
        if let obstacle = search.obstacles[owner] { throw obstacle }
        return search.found[id]
    }

    /// Several owners share the requests. Each name belongs to one of them.
    func search(for names: [AccountID: [ExternalID]]) async throws -> NameSearch<ResolvedDevice> {
        var search: NameSearch<ResolvedDevice> = .init(names, owner: \.owner) { hashes in
            let found: [Digest: ResolvedDevice] = try await resolve(hashes)
            return hashes.map { found[$0] }
        }
        try await search.run(self)
        return search
    }

    func search(for id: ExternalID, of owner: AccountID) async throws -> NameSearch<V1.Device> {
        var search: NameSearch<V1.Device> = .init([owner: [id]], owner: \.owner) { hashes in
            [try await first(.devices(externalIdHash: hashes[0]))]
        }
        try await search.run(self)
        return search
    }

    /// For each name, the devices that any of the owners calls so.
    package func devices(named ids: [ExternalID], among namings: [DeviceNaming]) async throws
        -> [ExternalID: [ResolvedDevice]]
    {
        let candidates: [(id: ExternalID, owner: AccountID, hash: Digest)] = ids.flatMap { id in
            namings.flatMap { naming in naming.hashes(of: id).map { (id, naming.owner, $0) } }
        }
        let found: [Digest: ResolvedDevice] = try await resolve(candidates.map(\.hash))
        return candidates.reduce(into: [:]) { devices, candidate in
            guard let device = found[candidate.hash], device.owner == candidate.owner else {
                return
            }
            devices[candidate.id, default: []].append(device)
        }
    }

    /// Whether the owner may have devices that only a key finds. It checks the latest ones.
    package func hasHiddenNames(of owner: AccountID) async throws -> Bool {
        var query: FleetQuery = .init(TotalsQuery(owner))
        query.isDescending = true
        let latest: [V1.FleetDevice] = try await find(.fleet(query))?.items ?? []
        return latest.contains { !DeviceNaming.isPlain($0.externalIdHash) }
    }

    /// The naming of each owner, and the owners for whom the node had to be asked.
    func latestNamings(of owners: [AccountID]) async throws -> (
        namings: [DeviceNaming], requested: Set<AccountID>
    ) {
        guard let nameAccess else { return (try await namings(of: owners), Set(owners)) }
        let known: [DeviceNaming] = owners.compactMap(receivedNaming)
        guard known.count < owners.count else { return (known, []) }
        return try await nameAccess.firstRequest.run {
            let unknown: [AccountID] = owners.filter { receivedNaming(of: $0) == nil }
            _ = try await namings(of: unknown)
            return (owners.compactMap(receivedNaming), Set(unknown))
        }
    }

    private func receivedNaming(of owner: AccountID) -> DeviceNaming? {
        nameAccess?.received.withLock { $0[owner] }
    }
}
