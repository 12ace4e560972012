import Client
import Ledger
package import Localization
import PortalCore
import Primitives

/// Changes of accounts and of access to them.
extension EntrySentence {
    package var accounts: Phrase? {
        switch entry.action {
        case .registerAccount:
            entry.events.first(V1.AccountRegistered.self).map {
                $0.account == account
                    ? Phrase("Opened the account")
                    : Phrase("Registered {name}", ["name": name($0.account)])
            }
        case .approveAccount(let action): Phrase("Approved {name}", ["name": name(action.account)])
        case .suspendAccount(let action): Phrase("Suspended {name}", ["name": name(action.account)])
        case .setAttestor(let action) where action.banned:
            Phrase("Banned {name} from attesting readings", ["name": name(action.account)])
        case .setAttestor(let action):
            Phrase(
                "Changed the permission of {name} to attest readings",
                ["name": name(action.account)])
        case .takeOver: Phrase("Recovered the account and ended all earlier access")
        case .changeDelegation(let change): describe(change)
        case .changeKeys(let change): describe(change)
        default: nil
        }
    }

    private func describe(_ change: V1.ChangeDelegation) -> Phrase {
        let other = name(isOwn ? change.delegate : entry.account)
        return switch (isOwn, change.roles.isEmpty) {
        case (true, true): Phrase("Ended the access of {names}", ["names": other])
        case (true, false):
            Phrase(
                "Gave access to {names}: {roles}", ["names": other, "roles": change.roles.phrase])
        case (false, true): Phrase("Ended your access to {name}", ["name": other])
        case (false, false):
            Phrase(
                "Gave you access to {name}: {roles}", ["name": other, "roles": change.roles.phrase])
        }
    }

    private func describe(_ change: V1.ChangeKeys) -> Phrase {
        if change.add.isEmpty, change.remove.isEmpty {
            if entry.channel == .ofCodeRule { return Phrase("Required two-factor login") }
            let isOrder: Bool = entry.signers.contains { holders[$0.publicKey]?.kind == .order }
            return isOrder ? Phrase("Ended by the client") : Phrase("Changed their login")
        }
        // Upload keys come and go with their holders.
        let grants = change.add.filter { holders[$0.publicKey]?.isUploadKey != true }
        let added = titles(grants.map(\.publicKey))
        let removed = titles(change.remove.filter { holders[$0]?.isUploadKey != true })
        switch (added, removed) {
        case (let added?, let removed?):
            return Phrase(
                "Gave access to {added}, and ended the access of {removed}",
                ["added": added, "removed": removed])
        case (let added?, nil):
            return Phrase(
                "Gave access to {names}: {roles}",
                ["names": added, "roles": KeyRoles(grants.map(\.roles)).phrase])
        case (nil, let removed?): return Phrase("Ended the access of {names}", ["names": removed])
        case (nil, nil):
            let owners = titles(change.add.map(\.publicKey) + change.remove) ?? .list([])
            return change.add.isEmpty
                ? Phrase("Removed the upload key of {names}", ["names": owners])
                : Phrase("Added an upload key for {names}", ["names": owners])
        }
    }

    private func titles(_ keys: [PublicKey]) -> PhraseValue? {
        guard !keys.isEmpty else { return nil }
        return .list(
            keys.map { key in
                .phrase(holders[key]?.title ?? Phrase("Key {key}", ["key": key.abbreviation]))
            })
    }
}
