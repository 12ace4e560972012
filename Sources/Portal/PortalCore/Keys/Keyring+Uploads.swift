import Client
import Foundation
import Ledger
import Localization
package import Primitives

/// The keys with which uploads are recorded.
extension Keyring {
    static let uploadRoles: KeyRoles = [.devices, .metering]

    /// The key that background work gets instead of a user's own, which could also sell or admit
    /// people. It is the user's own key if that has no other roles, or if no second one can be had.
    package func uploadKey(for key: SigningKey) async throws -> SigningKey {
        guard let record = try await client.validKey(key.publicKey),
            Self.needsUploadKey(record.roles)
        else { return key }
        let account = record.account
        let roles = record.roles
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

    static func needsUploadKey(_ roles: KeyRoles) -> Bool {
        !roles.isDisjoint(with: uploadRoles) && !roles.isSubset(of: uploadRoles)
    }

    /// Creates it if it is missing. Only the owner's key decrypts it.
    func storedUploadKey(of owner: SigningKey) async throws -> SigningKey {
        let secret = Digest.sha256(Array("upload key".utf8) + owner.seed).bytes
        let place = Seal.Place(table: "upload_key", id: owner.publicKey.hex)
        if try await store.uploadKey(of: owner.publicKey) == nil {
            let key = try KeyFile.random()
            try await store.addUploadKey(
                key.publicKey, seed: Seal.encrypt(key.seed, secret, at: place), of: owner.publicKey)
        }
        guard let sealed = try await store.uploadKey(of: owner.publicKey),
            let key = try await open(sealed, at: place, under: secret)
        else {
            throw ClientFailure.failed(
                Phrase("Your upload key is damaged. Tell the operator of this portal."))
        }
        return key
    }
}
