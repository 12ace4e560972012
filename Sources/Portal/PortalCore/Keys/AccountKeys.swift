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
    let uploadKeys: [PublicKey: PublicKey]

    package init(of account: AccountID, _ store: PortalStore, _ client: NodeClient) async throws {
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

    func isPerson(_ key: PublicKey) -> Bool { holders[key]?.kind == .person }
}
