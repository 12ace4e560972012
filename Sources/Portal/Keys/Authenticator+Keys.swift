import Client
import Foundation
import Ledger
import Localization
import Primitives
import SwiftProtobuf
import Wire

/// Adding keys to accounts, and the keys with which uploads are recorded.
extension Authenticator {
    private static let uploadRoles: KeyRoles = [.devices, .metering]

    /// Adds a key that is stored already, so that nothing is lost if its entry comes late.
    ///
    /// - Returns: the transaction, if it is not final yet.
    func grantKept(
        _ key: SigningKey, _ roles: KeyRoles, by signer: Signer, channel: ProtoChannel = .web
    ) async throws -> String? {
        do {
            try await grant(key, roles, by: signer, channel: channel)
            return nil
        } catch ClientFailure.unsettled(let transaction, _) {
            return transaction
        } catch let failure as ClientFailure where failure.isRefusal {
            try await store.forget(key.publicKey)
            throw failure
        }
    }

    /// Adds a key to an account; the key signs too. The same transaction removes the keys of
    /// expired invitations and tokens, since an account has room for only a few.
    func grant(
        _ key: SigningKey, _ roles: KeyRoles, by signer: Signer, channel: ProtoChannel = .web
    ) async throws {
        var added = [(key: key, roles: roles)]
        // An administrator adds one at the first upload. Others cannot, so they get it now.
        if Authenticator.needsUploadKey(roles), !roles.contains(.admin) {
            added.append((try await storedUploadKey(of: key), roles.intersection(Self.uploadRoles)))
        }
        let keys = try await AccountKeys(of: signer.account, store, client)
        let expired = keys.expired(at: SystemClock.seconds).prefix(LedgerLimits.keysPerAccount / 2)
        guard keys.all.count - expired.count + added.count <= LedgerLimits.keysPerAccount else {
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
        action.remove = expired.map { Data($0.bytes) }
        _ = try await added.reduce(signer) { $0.joined(by: $1.key) }
            .submit(.changeKeys(action), channel: channel)
        try await store.retire(Array(expired), of: signer.account)
    }

    /// The key that background work gets instead of a user's own, which could also sell or admit
    /// people. It is the user's own key if that has no other roles, or if no second one can be had.
    func uploadKey(for key: SigningKey) async throws -> SigningKey {
        guard let record = try await client.validKey(key.publicKey),
            Authenticator.needsUploadKey(record.roles)
        else { return key }
        let (account, roles) = (record.account, record.roles)
        let least = try await storedUploadKey(of: key)
        guard try await client.find(.key(least.publicKey)) == nil else {
            if try await client.validKey(least.publicKey) != nil { return least }
            // It was removed with a key file, and the ledger never takes a key twice.
            try await store.forgetUploadKey(of: key.publicKey)
            return try await uploadKey(for: key)
        }
        guard roles.contains(.admin) else { return key }
        do {
            let signer = Signer(client: client, account: account, keys: [key], path: "")
            // Its entry is not the work of the form that asks for it.
            try await Signer.$journal.withValue(nil) {
                try await grant(least, roles.intersection(Self.uploadRoles), by: signer)
            }
        } catch ClientFailure.unsettled {
            // The job's transactions come after it.
        } catch ClientFailure.refused {
            // Another upload was faster, or the account has no room for it.
            return try await client.validKey(least.publicKey) == nil ? key : least
        }
        return least
    }

    private static func needsUploadKey(_ roles: KeyRoles) -> Bool {
        !roles.isDisjoint(with: uploadRoles) && !roles.isSubset(of: uploadRoles)
    }

    /// Creates it if it is missing. Only the owner's key decrypts it.
    private func storedUploadKey(of owner: SigningKey) async throws -> SigningKey {
        let secret = Digest.sha256(Array("upload key".utf8) + owner.seed).bytes
        let place = Seal.Place(table: "upload_key", id: owner.publicKey.hex)
        if try await store.uploadKey(of: owner.publicKey) == nil {
            let key = try KeyFile.random()
            try await store.addUploadKey(
                key.publicKey, seed: Seal.encrypt(key.seed, secret, at: place), of: owner.publicKey)
        }
        guard let sealed = try await store.uploadKey(of: owner.publicKey),
            let key = Seal.decrypt(sealed, secret, at: place).flatMap({ SigningKey(seed: $0) })
        else {
            throw ClientFailure.failed(
                Phrase("Your upload key is damaged. Tell the operator of this portal."))
        }
        return key
    }
}
