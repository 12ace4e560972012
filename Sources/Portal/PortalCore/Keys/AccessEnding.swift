package import Client
import Ledger
package import Primitives
import Wire
package import Workflows

/// A ``KeyRemoval`` in the portal, which knows the keys' holders and forgets their secrets.
package struct AccessEnding {
    /// The consequences, to be confirmed or reported.
    package struct Effects {
        package let key: PublicKey
        /// A key without a holder is a key file.
        package let holders: [PublicKey: KeyHolder]
        /// Without upload keys. Before the removal it includes the people who could end too.
        package let leftovers: KeyRemoval.Leftovers
        /// Whether the holder is an administrator of an account with a recovery sheet.
        package let mayHaveSheet: Bool
    }

    /// The user's exceptions. People keep their access, and everything else ends.
    package struct Choices: Equatable {
        package var keptKeys: Set<PublicKey> = []
        package var keptDelegates: Set<AccountID> = []
        package var endedPeople: Set<PublicKey> = []

        package init() {}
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

    package func preview() async throws -> Effects {
        let keys: AccountKeys = try await currentKeys()
        let isAdministrator = try await signer.client.validKey(key)?.roles.contains(.admin) ?? false
        var found: KeyRemoval.Leftovers = try await removal(Choices(), keys).leftovers()
        var all: KeyRemoval = removal(Choices(), keys)
        all.sparedKeys = []
        let people: [PublicKey] = try await all.leftovers().keys.filter(keys.isPerson)
        found.keys = found.keys.filter(keys.shown.contains) + people
        return Effects(
            key: key, holders: keys.holders, leftovers: found,
            mayHaveSheet: isAdministrator && keys.hasRecoverySheet)
    }

    /// - Returns: all that ended with the key.
    package func run(_ choices: Choices) async throws -> Effects {
        let keys: AccountKeys = try await currentKeys()
        // While the network is stalled, the portal at least stops signing for them.
        var ended: KeyRemoval.Leftovers = try await removal(choices, keys).run {
            try await store.retire($0, of: signer.account)
        }.ended
        ended.keys.removeAll(where: keys.uploadKeys.values.contains)
        return Effects(key: key, holders: keys.holders, leftovers: ended, mayHaveSheet: false)
    }

    private func currentKeys() async throws -> AccountKeys {
        try await AccountKeys(of: signer.account, store, signer.client)
    }

    private func removal(_ choices: Choices, _ keys: AccountKeys) -> KeyRemoval {
        let people: Set<PublicKey> = Set(keys.all.filter(keys.isPerson))
        var removal: KeyRemoval = KeyRemoval(of: [key], by: signer, channel: .web)
        removal.sparedKeys = people.subtracting(choices.endedPeople).union(choices.keptKeys)
        removal.sparedDelegates = choices.keptDelegates
        removal.uploadKeys = keys.uploadKeys
        return removal
    }
}
