import Client
import Ledger
import Primitives

/// Finds in the account's history what the ended keys have signed.
extension KeyRemoval {
    package func leftovers() async throws -> Leftovers {
        guard let account = try await client.find(.account(signer.account)) else {
            return Leftovers()
        }
        let spared: Set<PublicKey> = sparedKeys.union(signer.keys.map(\.publicKey))
        let ended: Set<PublicKey> = try await lineage().family(of: keys, sparing: spared)
        var found: Leftovers = Leftovers()
        found.keys = account.keys.filter { ended.contains($0) && !keys.contains($0) }
        found.delegates = try await delegates(of: account, namedBy: ended)
        let proposals: [V1.Transaction] = try await entries(.replaceTakeoverKey)
        found.recoveries = try await recoveries(of: account, in: proposals, ended: ended)
        found.includesTakeoverKey = proposals.contains { entry in
            guard case .replaceTakeoverKey(let action) = entry.action else { return false }
            return action.key != nil && action.key == account.takeoverKey && entry.isBy(ended)
        }
        return found
    }

    /// Whether the signer's key is one of the removed keys, or got its access from one.
    package func removesSignersOrigin() async throws -> Bool {
        try await !lineage().family(of: keys).isDisjoint(with: signer.keys.map(\.publicKey))
    }

    /// The account's own entries of one kind, the newest first.
    private func entries(_ action: ActionName) async throws -> [V1.Transaction] {
        try await client.all(.transactions(account: signer.account, action: action))
            .filter { $0.account == signer.account }
    }

    private func lineage() async throws -> KeyLineage {
        var lineage: KeyLineage = KeyLineage()
        for entry in try await entries(.changeKeys) {
            guard case .changeKeys(let change) = entry.action else { continue }
            lineage.record(change.add.map(\.publicKey), signedBy: entry.signers.map(\.publicKey))
        }
        for (owner, key) in uploadKeys { lineage.record([key], signedBy: [owner]) }
        return lineage
    }

    /// The delegates whose present roles an ended key has set.
    private func delegates(of account: V1.Account, namedBy ended: Set<PublicKey>) async throws
        -> [AccountID]
    {
        var open: Set<AccountID> = Set(account.delegates).subtracting(sparedDelegates)
        guard !open.isEmpty, !ended.isEmpty else { return [] }
        return try await entries(.changeDelegation).compactMap { entry in
            guard case .changeDelegation(let change) = entry.action,
                open.remove(change.delegate) != nil, entry.isBy(ended)
            else { return nil }
            return change.delegate
        }
    }

    /// A pending recovery stands only while every key that signed it does.
    private func recoveries(
        of account: V1.Account, in proposals: [V1.Transaction], ended: Set<PublicKey>
    ) async throws -> [AccountID] {
        var latest: [AccountID: V1.Transaction] = [:]
        for entry in proposals {
            guard case .replaceTakeoverKey(let action) = entry.action, action.key != nil,
                latest[action.account] == nil
            else { continue }
            latest[action.account] = entry
        }
        let subjects: [AccountID: V1.Account] = try await client.accounts(
            Set(latest.keys).union([account.id]))
        var cancelled: [AccountID] = []
        for (id, subject) in subjects
        where subject.recovery?.pendingKey != nil && subject.recovery?.proposer == account.id {
            // A node that began from a snapshot may lack the entry, and so cannot clear it.
            let signers: [PublicKey] = latest[id]?.signers.map(\.publicKey) ?? []
            let records: [V1.Key] = signers.isEmpty ? [] : try await client.all(.keys(signers))
            let isGone: Bool = records.contains {
                $0.validUntilEntry != nil || ended.contains($0.publicKey)
            }
            if isGone || signers.isEmpty { cancelled.append(id) }
        }
        return cancelled.sorted()
    }
}

extension V1.Transaction {
    fileprivate func isBy(_ keys: Set<PublicKey>) -> Bool {
        signers.contains { keys.contains($0.publicKey) }
    }
}
