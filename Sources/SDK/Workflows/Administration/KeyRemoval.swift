package import Client
import Foundation
package import Ledger
import LedgerSchema
package import Primitives
import SwiftProtobuf
package import Wire

/// Removes keys from an account, and ends the access that their holders have left behind.
///
/// Everything is read from the ledger, so an interrupted removal can be repeated.
package struct KeyRemoval: Sendable {
    /// The access that would outlive the keys.
    package struct Leftovers: Sendable {
        /// The valid keys that they added, directly or through other keys.
        package var keys: [PublicKey] = []
        package var delegates: [AccountID] = []
        /// The own account or clients, whose pending recovery was signed by an ended key.
        package var recoveries: [AccountID] = []
        /// Whether an ended key named the takeover key that is in force.
        package var includesTakeoverKey: Bool = false

        package init() {}

        package var isEmpty: Bool { keys.isEmpty && delegates.isEmpty && recoveries.isEmpty }
    }

    package typealias NewKey = (key: any AccountKey, roles: KeyRoles)

    /// Another round is needed only if an ended key added more while the last was on its way.
    private static let roundLimit: Int = 8

    let keys: [PublicKey]
    /// An administrator of the account. Its key ends only if it is one of `keys`.
    let signer: Signer
    private let channel: ProtoChannel
    package var sparedKeys: Set<PublicKey> = []
    package var sparedDelegates: Set<AccountID> = []
    /// Second keys by their owners' keys. Each ends with its owner, whoever added it.
    package var uploadKeys: [PublicKey: PublicKey] = [:]

    var client: NodeClient { signer.client }

    package init(of keys: [PublicKey], by signer: Signer, channel: ProtoChannel) {
        self.keys = keys
        self.signer = signer
        self.channel = channel
    }

    /// The keys and their leftovers end together. Then a key that stays ends whatever the others
    /// have added in the meantime.
    ///
    /// - Parameters:
    ///   - new: keys that the same transaction adds, with their roles.
    ///   - removed: receives the keys of each removal that is final, or may still become so.
    /// - Returns: the first removal, if any key was still valid, and all that ended with the keys.
    package func run(
        as request: OperationRequest? = nil, adding new: [NewKey] = [],
        removed: ([PublicKey]) async throws -> Void = { _ in }
    ) async throws -> (receipt: FinalReceipt?, ended: Leftovers) {
        var receipt: FinalReceipt? = try await earlierRemoval(adding: new)
        var ended: Leftovers = .init()
        if receipt == nil {
            (receipt, ended) = try await carryOut(request ?? Self.newRequest, adding: new, removed)
        }
        guard let next = successor(among: new) else { return (receipt, ended) }
        for _ in 0..<Self.roundLimit {
            let late: Leftovers = try await next.endLeftovers(removed)
            ended.keys += late.keys
            ended.delegates += late.delegates.filter { !ended.delegates.contains($0) }
            ended.recoveries += late.recoveries.filter { !ended.recoveries.contains($0) }
            if late.keys.isEmpty { return (receipt, ended) }
        }
        throw ClientFailure.failed("ended keys keep adding others: take the account over")
    }

    /// Cancels the recoveries that removed keys proposed. A takeover leaves those of clients.
    ///
    /// - Returns: their accounts.
    package static func cancelRecoveries(by signer: Signer, channel: ProtoChannel) async throws
        -> [AccountID]
    {
        try await KeyRemoval(of: [], by: signer, channel: channel).endLeftovers { _ in }.recoveries
    }

    private static var newRequest: OperationRequest { .init("key-removal", roles: .admin) }

    /// A key that has removed itself can no longer look up its operation, so its entry tells.
    private func earlierRemoval(adding new: [NewKey]) async throws -> FinalReceipt? {
        guard let own = signer.keys.first?.publicKey, keys.contains(own),
            let end = try await client.find(.key(own))?.validUntilEntry, end.rawValue > 0,
            let removal = try await client.find(.entry(LogIndex(end.rawValue - 1))),
            removal.signers.first?.publicKey == own, case .changeKeys(let change) = removal.action,
            Set(keys).isSubset(of: change.remove),
            change.add.elementsEqual(
                new, by: { $0.publicKey == $1.key.publicKey && $0.roles == $1.roles })
        else { return nil }
        return try await client.receipt(of: removal.entry)
    }

    private func carryOut(
        _ request: OperationRequest, adding new: [NewKey],
        _ removed: ([PublicKey]) async throws -> Void
    ) async throws -> (FinalReceipt?, Leftovers) {
        var found: Leftovers = .init()
        let receipt: FinalReceipt? = try await remove(request, removed) { plan in
            found = try await leftovers()
            let valid: [PublicKey] = try await client.find(.account(signer.account))?.keys ?? []
            guard try await isAcceptable(found, valid: valid, adding: new.map(\.roles)) else {
                // The ledger gives the reason.
                return change(removing: keys, adding: new, in: plan)
            }
            // A grant that cannot end must not delay the removal. The next operation reports it.
            let grants: [AnyAction] = try await endsOfGrants(in: found)
            let trial: PreviewedPlan<Void>? = try? await signer.preview { trial in
                for action in grants { trial.add(action) }
            }
            for action in trial == nil ? [] : grants where plan.hasRoom(for: action) {
                plan.add(action)
            }
            return change(
                removing: keys.filter(valid.contains) + found.keys, adding: new, in: plan)
        }
        return (receipt, found)
    }

    private func endLeftovers(_ removed: ([PublicKey]) async throws -> Void) async throws
        -> Leftovers
    {
        var all: Leftovers = .init()
        _ = try await remove(Self.newRequest, removed) { plan in
            let found: Leftovers = try await leftovers()
            if plan.earlier.isEmpty { all = found }
            let grants: [AnyAction] = try await endsOfGrants(in: found)
            // The keys go first and alone, in case that a grant cannot end.
            guard found.keys.isEmpty else {
                return change(removing: found.keys, adding: [], in: plan)
            }
            for action in grants where plan.hasRoom(for: action) { plan.add(action) }
            plan.isLast = plan.steps.count == grants.count
            return []
        }
        return all
    }

    /// False if the ledger will refuse the removal. A key that is gone may still have leftovers.
    private func isAcceptable(_ found: Leftovers, valid: [PublicKey], adding roles: [KeyRoles])
        async throws -> Bool
    {
        for key in keys where !valid.contains(key) {
            guard !found.isEmpty, try await client.find(.key(key))?.account == signer.account else {
                return false
            }
        }
        let staying: [PublicKey] = valid.filter { !keys.contains($0) && !found.keys.contains($0) }
        let records: [V1.Key] = staying.isEmpty ? [] : try await client.all(.keys(staying))
        return (records.map(\.roles) + roles).contains { $0.contains(.admin) }
    }

    /// The removal that continues this one; nil if the signer has no admin key left.
    private func successor(among new: [NewKey]) -> KeyRemoval? {
        let staying: [any AccountKey] =
            signer.keys.filter { !keys.contains($0.publicKey) }
            + new.filter { $0.roles.contains(.admin) }.map(\.key)
        guard let key = staying.first else { return nil }
        let next: Signer = Signer(
            client: client, account: signer.account, keys: [key], path: signer.path)
        var removal: KeyRemoval = KeyRemoval(of: keys, by: next, channel: channel)
        removal.sparedKeys = sparedKeys.union(new.map(\.key.publicKey))
        removal.sparedDelegates = sparedDelegates
        removal.uploadKeys = uploadKeys
        return removal
    }

    /// - Parameter procedure: returns the keys that its plan removes.
    /// - Returns: the change of keys, if there is one.
    private func remove(
        _ request: OperationRequest, _ removed: ([PublicKey]) async throws -> Void,
        _ procedure: (Plan) async throws -> [PublicKey]
    ) async throws -> FinalReceipt? {
        var old: [PublicKey] = []
        do {
            let done: FinishedOperation<Void> = try await signer.run(request, channel: channel) {
                old = try await procedure($0)
            }
            guard let receipt = done.receipts.last, case .changeKeys(let change) = receipt.action
            else { return nil }
            try await removed(change.remove)
            return receipt
        } catch let failure as ClientFailure {
            if case .unsettled = failure { try await removed(old) }
            throw failure
        }
    }

    /// - Returns: `old`.
    private func change(removing old: [PublicKey], adding new: [NewKey], in plan: Plan)
        -> [PublicKey]
    {
        guard !old.isEmpty || !new.isEmpty else { return [] }
        var action: ProtoChangeKeys = ProtoChangeKeys()
        action.remove = old.map { Data($0.bytes) }
        action.add = new.map { ProtoKeyGrant($0.key.publicKey, $0.roles) }
        var signing: [any AccountKey] = signer.keys
        for (key, _) in new where !signing.contains(where: { $0.publicKey == key.publicKey }) {
            signing.append(key)
        }
        let all: Signer = Signer(
            client: client, account: signer.account, keys: signing, path: signer.path)
        plan.add(.changeKeys(action), by: all)
        return old
    }

    private func endsOfGrants(in found: Leftovers) async throws -> [AnyAction] {
        var actions: [AnyAction] = []
        for account in found.recoveries {
            let recovery: V1.Recovery? = try await client.get(.account(account)).recovery
            var action: ProtoReplaceTakeoverKey = ProtoReplaceTakeoverKey()
            action.account = account.rawValue
            action.allowsRecovery = account == signer.account && recovery?.allowed == true
            actions.append(.replaceTakeoverKey(action))
        }
        return actions + found.delegates.map { Administration.delegate($0, []).action }
    }
}
