import Ledger
import LedgerSchema
import Primitives
import Verifier
import Wire

extension ChainAccess {
    /// An entry that changed a delegation, and the roles that it left.
    private typealias Grant = (entry: LogIndex, roles: UInt32)

    /// The signers' keys, and the delegations by which they act for others.
    func collectKeys(_ draft: inout ProofDraft) throws {
        var pending = draft.entries.keys.sorted()
        // The last search for each delegation. Entries descend, so it serves the next ones too.
        var searched: [StateKey: (before: LogIndex, grant: Grant?)] = [:]
        while let index = pending.popLast() {
            guard let entry = draft.entries[index] else { continue }
            for signer in entry.body.signers {
                guard let key = PublicKey(bytes: signer.publicKey),
                    let value = try message(ProtoKeyValue.self, for: .key(key))
                else { continue }
                try addLeaf(.key(key), &draft)
                let (account, holder) = (AccountID(entry.body.account), AccountID(value.account))
                let place = StateKey.delegation(from: account, to: holder)
                guard account != holder,
                    let delegation = try message(ProtoDelegationValue.self, for: place)
                else { continue }
                try addLeaf(place, &draft)
                // Granted anew since: the leaf has forgotten what was before.
                guard delegation.addedAt > index.rawValue,
                    entry.body.admitsDelegate(with: value.roles)
                else { continue }
                let isKnown = searched[place].map {
                    index <= $0.before && $0.grant.map { $0.entry < index } ?? true
                }
                if isKnown != true {
                    searched[place] = (
                        index, try lastGrant(from: account, to: holder, before: index)
                    )
                }
                // Verifiers refuse the grant of a signer who had no part in authorising the entry.
                guard let grant = searched[place]?.grant, draft.entries[grant.entry] == nil,
                    entry.body.admitsDelegate(with: value.roles & grant.roles)
                else { continue }
                try addEntry(grant.entry, &draft)
                pending.append(grant.entry)
            }
        }
    }

    /// The last change of a delegation before an entry, found by the indexes of accounts and
    /// actions, or else in the account's registration.
    private func lastGrant(
        from account: AccountID, to delegate: AccountID, before index: LogIndex
    ) throws -> Grant? {
        func grant(by entry: LogIndex) throws -> Grant? {
            try proofEntry(entry).receipt.events.map(\.delegationChanged).first {
                $0.account == account.rawValue && $0.delegate == delegate.rawValue
            }.map { (entry, $0.roles) }
        }
        let runs = [
            try run(.accountEntryBefore, of: account.rawValue),
            try run(.action, ActionName.changeDelegation.rawValue, descending: true),
        ]
        var search = ListSearch(runs: runs, isDescending: true, steps: ListSteps(.max))
        let page = try search.page(behind: index.rawValue, limit: 1) { try grant(by: LogIndex($0)) }
        if let found = page.items.first { return found }
        let registered = try self.account(account)?.registeredAt ?? 0
        if registered > 0 { return try grant(by: LogIndex(registered - 1)) }
        guard try base() == nil else { throw ProofUnavailableError.historyNotHeld }
        return nil
    }
}
