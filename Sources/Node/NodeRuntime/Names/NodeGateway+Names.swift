package import Gateway
import Ledger
import LedgerSchema
import OffChainStore
package import Primitives
import Store
import Synchronization

/// The state behind ``NodeGateway/names``.
final class NameRegistry: Sendable {
    let seeds: NameSeeds
    /// At most one for each account that has devices.
    let tallies: Mutex<[AccountID: NameTally]> = .init([:])
    let portalPass: String = (0..<32).map { _ in UInt8.random(in: .min ... .max) }.hex

    init(_ seeds: NameSeeds) { self.seeds = seeds }
}

extension NodeGateway: NameGateway {
    /// Short reads, so that none keeps the database's log from being written back.
    private static let devicesPerRead: Int = 5_000

    package var names: (any NameGateway)? { self }

    /// Lets this process's portal get all owners' secrets and profiles, until the node stops.
    package var portalPass: String { nameRegistry.portalPass }

    package func secrets(of owners: [AccountID], for request: NameRequest) async throws
        -> [OwnerSecrets]
    {
        let key: PublicKey? = try signer(of: request)
        let found: [OwnerSecrets] = try await secrets(of: owners, forKey: key)
        guard found.contains(where: { $0.refusal != nil }) else { return found }
        // Another node may just have confirmed the account, the key or the delegation.
        try await catchUp()
        return try await secrets(of: owners, forKey: key)
    }

    package func profile(_ root: Digest, pass: String) async throws -> [UInt8]? {
        try check(pass: pass)
        try await awaitErasures()
        return try await registry { try await profiles.profile(root: root) }.map { Array($0) }
    }

    private func secrets(of owners: [AccountID], forKey key: PublicKey?) async throws
        -> [OwnerSecrets]
    {
        let known: Set<Digest> = try await registry { try await nameRegistry.seeds.all() }
        let seeds: [UInt64: Digest] = Dictionary(
            known.map { (NameSecret.id(ofSeed: $0), $0) }, uniquingKeysWith: min)
        var found: [OwnerSecrets] = []
        for owner in owners {
            if let key,
                let refusal = try await read({ try $0.refusal(ofNamesOf: owner, to: key) })
            {
                found.append(OwnerSecrets(owner: owner, refusal: refusal))
                continue
            }
            let tally: NameTally = try await tally(of: owner)
            var secrets: OwnerSecrets = tally.secrets(of: owner, seeds: seeds)
            let unknown: [DeviceID] = tally.devices(without: seeds)
            if !unknown.isEmpty {
                secrets.unknownSecretDevice = try await read { try $0.firstActive(among: unknown) }
            }
            found.append(secrets)
        }
        return found
    }

    /// Nil for the portal.
    private func signer(of request: NameRequest) throws -> PublicKey? {
        switch request {
        case .signed(let signed):
            guard signed.root == NameSecret.requestRoot,
                signed.isValid(network: network.hash, at: now)
            else {
                throw GatewayError.notPermitted(
                    "the signature does not match, or its time is more than "
                        + "\(ProfileRequest.validitySeconds) s away from the node's")
            }
            return signed.key
        case .portal(let pass):
            try check(pass: pass)
            return nil
        }
    }

    private func check(pass: String) throws {
        // Hashes are compared, so that the time of the comparison reveals nothing.
        guard Digest.sha256(Array(pass.utf8)) == .sha256(Array(portalPass.utf8)) else {
            throw GatewayError.notPermitted("the pass is not that of this node's portal")
        }
    }

    private func tally(of owner: AccountID) async throws -> NameTally {
        var tally: NameTally = nameRegistry.tallies.withLock { $0[owner] } ?? NameTally()
        while true {
            let new: [(device: DeviceID, hash: Digest)] = try await read { [last = tally.last] in
                try $0.nameHashes(of: owner, after: last, limit: Self.devicesPerRead)
            }
            for (device, hash) in new { tally.add(device, hash: hash) }
            if !new.isEmpty { nameRegistry.tallies.withLock { $0[owner] = tally } }
            if new.count < Self.devicesPerRead { return tally }
        }
    }
}
