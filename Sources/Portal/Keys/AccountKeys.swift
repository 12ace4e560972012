import Client
import Foundation
import Ledger
import Primitives

/// An account's valid keys on the ledger, with what the portal knows of them.
struct AccountKeys {
    /// In the ledger's order.
    let all: [PublicKey]
    let holders: [PublicKey: KeyHolder]
    let hasRecoverySheet: Bool
    /// By their owners' keys.
    private let uploadKeys: [PublicKey: PublicKey]
    private let client: NodeClient

    init(of account: AccountID, _ store: PortalStore, _ client: NodeClient) async throws {
        self.client = client
        let record = try await client.jsonIfPresent("/v1/accounts/\(account)") ?? .null
        let keys = record.texts("keys").compactMap { PublicKey(hex: $0) }
        all = keys
        hasRecoverySheet = !record.text("takeoverKey").isEmpty
        holders = try await store.holders(of: keys)
        uploadKeys = try await store.uploadKeys(of: keys).filter { keys.contains($0.value) }
    }

    /// All but the upload keys, which come and go with their owners.
    var shown: [PublicKey] { all.filter { !uploadKeys.values.contains($0) } }

    func withUploadKeys(_ keys: [PublicKey]) -> [PublicKey] {
        keys + keys.compactMap { uploadKeys[$0] }
    }

    /// The keys of invitations and tokens that no longer work.
    func expired(at now: UInt64) -> [PublicKey] {
        withUploadKeys(all.filter { holders[$0]?.isExpired(at: Timestamp(now)) ?? false })
    }

    /// The people, invitations, tokens and orders that a key has added. The ledger shows that: it
    /// is the first signer of their entries.
    func added(by maker: PublicKey) async throws -> [PublicKey] {
        var added: [PublicKey] = []
        for key in all where key != maker && holders[key] != nil {
            // A key is valid from the entry after its own.
            guard let next = try await client.validKey(key.hex)?.number("validFromEntry"), next > 0
            else { continue }
            let signers = try await client.jsonIfPresent("/v1/entries/\(next - 1)")?["signers"]
            if signers?.array?.first?.text("publicKey") == maker.hex { added.append(key) }
        }
        return added
    }
}
