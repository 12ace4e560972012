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
    ///   - persist: stores the encrypted key. After a refusal the store forgets it again.
    /// - Returns: the transaction, if it is not final yet.
    package func issue(
        _ roles: KeyRoles, at place: (PublicKey) -> Seal.Place, under secret: [UInt8]? = nil,
        replacing: [PublicKey] = [], by signer: Signer, channel: ProtoChannel = .web,
        persist: (PersonKey) async throws -> Void
    ) async throws -> String? {
        let key: SigningKey = try KeyFile.random()
        let seed: [UInt8] = Seal.encrypt(key.seed, secret ?? portalKey, at: place(key.publicKey))
        try await persist(PersonKey(publicKey: key.publicKey, account: signer.account, seed: seed))
        do {
            try await grant(key, roles, replacing: replacing, by: signer, channel: channel)
            return nil
        } catch ClientFailure.unsettled(let transaction, _) {
            return transaction
        } catch let failure as ClientFailure where failure.isRefusal {
            try await store.forget(key.publicKey)
            throw failure
        }
    }

    /// Removes a key from the ledger, if it is still valid there.
    package func revoke(_ key: PublicKey, by signer: Signer, channel: ProtoChannel = .web)
        async throws
    {
        guard try await client.validKey(key) != nil else { return }
        _ = try await signer.submit(
            .changeKeys(.with { $0.remove = [Data(key.bytes)] }), channel: channel)
    }

    /// Adds a key to an account; the key signs too. The same transaction removes the keys of
    /// expired invitations and tokens, since an account has room for only a few.
    func grant(
        _ key: SigningKey, _ roles: KeyRoles, replacing: [PublicKey] = [], by signer: Signer,
        channel: ProtoChannel = .web
    ) async throws {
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
        _ = try await added.reduce(signer) { $0.joined(by: $1.key) }
            .submit(.changeKeys(action), channel: channel)
        try await store.retire(Array(expired), of: signer.account)
    }
}
