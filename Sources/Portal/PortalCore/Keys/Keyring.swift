package import Client
import Foundation
package import Ledger
import Localization
package import Primitives
import SwiftProtobuf
package import Wire

/// Gives invitations, tokens, orders and sources keys of their own, and revokes them.
package struct Keyring: Sendable {
    /// `portal.key`, which encrypts the secrets of background work.
    package let portalKey: [UInt8]
    let store: PortalStore
    let client: NodeClient

    /// - Parameter path: of `portal.key`, which is created if it is missing.
    init(path: String, _ store: PortalStore, _ client: NodeClient) throws {
        self.store = store
        self.client = client
        if !FileManager.default.fileExists(atPath: path) {
            try KeyFile.writePrivately(Seal.random(), to: path)
        }
        portalKey = try KeyFile.readFile(path, limit: Seal.keyByteCount)
        guard portalKey.count == Seal.keyByteCount else {
            throw ClientFailure.failed("\(path) is not the portal's key")
        }
    }

    /// Encrypts a signing key with `portal.key`.
    package func seal(_ key: SigningKey, at place: Seal.Place) -> [UInt8] {
        Seal.encrypt(key.seed, portalKey, at: place)
    }

    /// Decrypts a key for signing. Every stored key is opened here.
    ///
    /// - Parameter secret: decrypts it instead of `portal.key`.
    /// - Returns: nil if the secret is wrong, or `portal.key` was replaced.
    /// - Throws: ``KeyIsPaused``
    package func open(_ sealed: [UInt8], at place: Seal.Place, under secret: [UInt8]? = nil)
        async throws -> SigningKey?
    {
        guard let seed = Seal.decrypt(sealed, secret ?? portalKey, at: place),
            let key = SigningKey(seed: seed)
        else { return nil }
        guard try await !store.isPaused(key.publicKey) else { throw KeyIsPaused() }
        return key
    }

    func open(_ key: PersonKey, under box: [UInt8]) async throws -> SigningKey? {
        try await open(key.seed, at: PersonKey.place(key.publicKey), under: box)
    }

    /// Identifies a key that `portal.key` decrypts, even if it is paused.
    package func publicKey(of sealed: [UInt8], at place: Seal.Place) -> PublicKey? {
        Seal.decrypt(sealed, portalKey, at: place).flatMap { SigningKey(seed: $0) }?.publicKey
    }

    /// Creates a key, has it stored, and only then adds it to the signer's account. A kill or a
    /// late entry therefore never leaves a key on the ledger that nobody has.
    ///
    /// - Parameters:
    ///   - place: the row that will hold the key.
    ///   - secret: encrypts the key instead of `portal.key`.
    ///   - replacing: valid keys that the same transaction removes.
    ///   - request: a repetition of it adds no second key.
    ///   - persist: stores the encrypted key. After a refusal the store forgets it again.
    /// - Returns: the transaction, if it is not final yet.
    package func issue(
        _ roles: KeyRoles, at place: (PublicKey) -> Seal.Place, under secret: [UInt8]? = nil,
        replacing: [PublicKey] = [], by signer: Signer, channel: ProtoChannel = .web,
        as request: OperationRequest? = nil, persist: (PersonKey) async throws -> Void
    ) async throws -> String? {
        let key: SigningKey = try request.map { try self.key(of: $0, signer) } ?? KeyFile.random()
        let seed: [UInt8] = Seal.encrypt(key.seed, secret ?? portalKey, at: place(key.publicKey))
        var isStored: Bool = false
        do {
            try await grant(key, roles, replacing: replacing, by: signer, channel, as: request) {
                guard !isStored else { return }
                // An interrupted run may have stored it under a secret that nobody has seen.
                if request != nil { try await store.forget(key.publicKey) }
                try await persist(
                    PersonKey(publicKey: key.publicKey, account: signer.account, seed: seed))
                isStored = true
            }
            return nil
        } catch ClientFailure.unsettled(let transaction, _) {
            return transaction
        } catch let failure as ClientFailure where failure.isRefusal && isStored {
            try await store.forget(key.publicKey)
            throw failure
        }
    }

    /// The key that a request adds. It is the same for each repetition by the same user.
    package func key(of request: OperationRequest, _ signer: Signer) throws -> SigningKey {
        let source: [UInt8] = try signer.storableKey().seed + Array(request.key.utf8)
        guard let key = SigningKey(seed: Digest.keyed(portalKey, over: source).bytes) else {
            throw ClientFailure.failed("cannot create a key")
        }
        return key
    }

    /// Removes a key from the ledger, if it is still valid there.
    package func revoke(_ key: PublicKey, by signer: Signer, channel: ProtoChannel = .web)
        async throws
    {
        _ = try await signer.run(OperationRequest("revoke-key", roles: .admin), channel: channel) {
            guard try await client.validKey(key) != nil else { return }
            $0.add(.changeKeys(.with { $0.remove = [Data(key.bytes)] }))
        }
    }

    /// Adds a key to an account; the key signs too. The same transaction removes the keys of
    /// expired invitations and tokens, since an account has room for only a few.
    ///
    /// - Parameter prepare: runs before anything is signed, unless the ledger has the key.
    func grant(
        _ key: SigningKey, _ roles: KeyRoles, replacing: [PublicKey] = [], by signer: Signer,
        _ channel: ProtoChannel = .web, as request: OperationRequest? = nil,
        prepare: () async throws -> Void = {}
    ) async throws {
        let operation: OperationRequest = request ?? .init("add-key", roles: .admin)
        let done: FinishedOperation<[PublicKey]> = try await signer.run(operation, channel: channel)
        { plan in
            guard try await client.find(.key(key.publicKey)) == nil else { return [] }
            try await prepare()
            return try await add(key, roles, replacing: replacing, by: signer, to: plan)
        }
        try await store.retire(done.value ?? [], of: signer.account)
    }

    /// - Returns: the expired keys that the step removes.
    private func add(
        _ key: SigningKey, _ roles: KeyRoles, replacing: [PublicKey], by signer: Signer,
        to plan: Plan
    ) async throws -> [PublicKey] {
        var added = [(key: key, roles: roles)]
        // An administrator adds one at the first upload. Others cannot, so they get it now.
        if Self.needsUploadKey(roles), !roles.contains(.admin) {
            added.append((try await storedUploadKey(of: key), roles.intersection(Self.uploadRoles)))
        }
        let keys = try await AccountKeys(of: signer.account, store, client)
        let expired = keys.expired(at: client.clock.seconds).prefix(LedgerLimits.keysPerAccount / 2)
        let removed: [PublicKey] = expired + replacing
        guard keys.all.count - removed.count + added.count <= LedgerLimits.keysPerAccount else {
            throw ClientFailure.refused(
                Phrase(
                    """
                    The account has {count} of {limit} keys. People, invitations, tokens, orders \
                    and partner sources share them: end one under People first.
                    """,
                    ["count": keys.all.count, "limit": LedgerLimits.keysPerAccount]))
        }
        var action = ProtoChangeKeys()
        action.add = added.map { ProtoKeyGrant($0.key.publicKey, $0.roles) }
        action.remove = removed.map { Data($0.bytes) }
        plan.add(.changeKeys(action), by: added.reduce(signer) { $0.joined(by: $1.key) })
        return Array(expired)
    }
}
