package import Client
import Ledger
package import Primitives
import Wire
import Workflows

/// Ends the access of a key, together with the tokens, invitations and orders that it created.
package struct AccessEnding {
    /// The consequences, for the user to confirm.
    package struct Preview {
        package let key: PublicKey
        /// Nil for a key file.
        package let holder: KeyHolder?
        /// The holders of the keys that it added. People among them keep their access.
        package let added: [KeyHolder]
        /// Whether the holder is an administrator of an account with a recovery sheet.
        package let mayHaveSheet: Bool
    }

    package let key: PublicKey
    package let store: PortalStore
    /// An administrator of the account.
    package let signer: Signer

    package init(key: PublicKey, store: PortalStore, signer: Signer) {
        self.key = key
        self.store = store
        self.signer = signer
    }

    package func preview() async throws -> Preview {
        let keys = try await currentKeys()
        let isAdministrator = try await signer.client.validKey(key)?.roles.contains(.admin) ?? false
        return Preview(
            key: key, holder: keys.holders[key], added: try await keys.added(by: key).map(\.holder),
            mayHaveSheet: isAdministrator && keys.hasRecoverySheet)
    }

    /// - Returns: the tokens, invitations and orders that ended too.
    package func run(keepsCreated: Bool) async throws -> [KeyHolder] {
        let others = try await remove([key], withCreated: !keepsCreated)
        guard !keepsCreated else { return others }
        // The user may have created more while the first transaction was on its way.
        return try await others + remove([], withCreated: true)
    }

    private func currentKeys() async throws -> AccountKeys {
        try await AccountKeys(of: signer.account, store, signer.client)
    }

    private func remove(_ owners: [PublicKey], withCreated: Bool) async throws -> [KeyHolder] {
        let keys = try await currentKeys()
        let created =
            withCreated ? try await keys.added(by: key).filter { $0.holder.kind != .person } : []
        let removed = keys.withUploadKeys(owners + created.map(\.key))
        guard !removed.isEmpty else { return [] }
        do {
            _ = try await signer.submit(Administration.removeKeys(removed).action, channel: .web)
        } catch let failure as ClientFailure {
            // While the network is stalled, the portal at least stops signing for them.
            if case .unsettled = failure { try await store.retire(removed, of: signer.account) }
            throw failure
        }
        try await store.retire(removed, of: signer.account)
        return created.map(\.holder)
    }
}
