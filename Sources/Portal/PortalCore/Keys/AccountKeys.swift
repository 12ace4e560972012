package import Client
import Foundation
import Ledger
package import Primitives

/// An account's valid keys on the ledger, with their holders in this portal.
package struct AccountKeys {
    /// In the ledger's order.
    package let all: [PublicKey]
    package let holders: [PublicKey: KeyHolder]
    let hasRecoverySheet: Bool
    /// By their owners' keys.
    private let uploadKeys: [PublicKey: PublicKey]
    private let account: AccountID
    private let client: NodeClient

    package init(of account: AccountID, _ store: PortalStore, _ client: NodeClient) async throws {
        self.client = client
        self.account = account
        let record = try await client.find(.account(account))
        let keys = record?.keys ?? []
        all = keys
        hasRecoverySheet = record?.takeoverKey != nil
        holders = try await store.holders(of: keys)
        uploadKeys = try await store.uploadKeys(of: keys).filter { keys.contains($0.value) }
    }

    /// All but the upload keys, which come and go with their owners.
    package var shown: [PublicKey] { all.filter { !uploadKeys.values.contains($0) } }

    func withUploadKeys(_ keys: [PublicKey]) -> [PublicKey] {
        keys + keys.compactMap { uploadKeys[$0] }
    }

    /// The keys of invitations and tokens that no longer work.
    func expired(at now: UInt64) -> [PublicKey] {
        withUploadKeys(all.filter { holders[$0]?.isExpired(at: Timestamp(now)) ?? false })
    }

    /// The people, invitations, tokens and orders that a key has added. The ledger shows that: it
    /// is the first signer of their entries.
    func added(by maker: PublicKey) async throws -> [(key: PublicKey, holder: KeyHolder)] {
        var unseen = Set(holders.keys).subtracting([maker])
        var added: Set<PublicKey> = []
        try await client.forEach(.transactions(account: account, action: .changeKeys)) { entry in
            guard case .changeKeys(let change) = entry.action else { return true }
            for grant in change.add where unseen.remove(grant.publicKey) != nil {
                if entry.signers.first?.publicKey == maker { added.insert(grant.publicKey) }
            }
            return !unseen.isEmpty
        }
        return all.filter(added.contains).compactMap { key in holders[key].map { (key, $0) } }
    }
}
