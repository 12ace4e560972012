package import Client
import Foundation
package import Ledger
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

    /// The ledger takes one action at a time. So leftovers end before the keys, which an
    /// interruption then cannot hide, and again afterwards, when nobody can add to them.
    ///
    /// - Parameters:
    ///   - new: keys that the same transaction adds, with their roles.
    ///   - removed: receives the keys of each removal that is final, or may still become so.
    /// - Returns: the first removal, if any key was still valid, and all that ended with the keys.
    package func run(
        adding new: [(key: any AccountKey, roles: KeyRoles)] = [],
        removed: ([PublicKey]) async throws -> Void = { _ in }
    ) async throws -> (receipt: FinalReceipt?, ended: Leftovers) {
        var ended: Leftovers = try await leftovers()
        let valid: [PublicKey] = try await client.find(.account(signer.account))?.keys ?? []
        guard try await isAcceptable(ended, valid: valid, adding: new.map(\.roles)) else {
            // The ledger gives the reason, and nothing else is recorded.
            return (try await remove(keys, adding: new, removed), Leftovers())
        }
        let first: [PublicKey] = keys.filter(valid.contains) + ended.keys
        // A failure must not delay the removal. The next round repeats the step, and reports it.
        try? await endGrants(in: ended)
        let receipt: FinalReceipt? =
            first.isEmpty && new.isEmpty ? nil : try await remove(first, adding: new, removed)
        guard let next = successor(among: new) else { return (receipt, ended) }
        for _ in 0..<Self.roundLimit {
            let late: Leftovers = try await next.leftovers()
            ended.keys += late.keys
            ended.delegates += late.delegates.filter { !ended.delegates.contains($0) }
            ended.recoveries += late.recoveries.filter { !ended.recoveries.contains($0) }
            if !late.keys.isEmpty { _ = try await next.remove(late.keys, adding: [], removed) }
            try await next.endGrants(in: late)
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
        let removal: KeyRemoval = KeyRemoval(of: [], by: signer, channel: channel)
        let found: Leftovers = try await removal.leftovers()
        try await removal.endGrants(in: found)
        return found.recoveries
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
    private func successor(among new: [(key: any AccountKey, roles: KeyRoles)]) -> KeyRemoval? {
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

    private func remove(
        _ old: [PublicKey], adding new: [(key: any AccountKey, roles: KeyRoles)],
        _ removed: ([PublicKey]) async throws -> Void
    ) async throws -> FinalReceipt {
        var action: ProtoChangeKeys = ProtoChangeKeys()
        action.remove = old.map { Data($0.bytes) }
        action.add = new.map { ProtoKeyGrant($0.key.publicKey, $0.roles) }
        var signing: [any AccountKey] = signer.keys
        for (key, _) in new where !signing.contains(where: { $0.publicKey == key.publicKey }) {
            signing.append(key)
        }
        let all: Signer = Signer(
            client: client, account: signer.account, keys: signing, path: signer.path)
        do {
            let receipt: FinalReceipt = try await all.submit(.changeKeys(action), channel: channel)
            try await removed(old)
            return receipt
        } catch let failure as ClientFailure {
            if case .unsettled = failure { try await removed(old) }
            throw failure
        }
    }

    private func endGrants(in found: Leftovers) async throws {
        for account in found.recoveries {
            let recovery: V1.Recovery? = try await client.get(.account(account)).recovery
            var action: ProtoReplaceTakeoverKey = ProtoReplaceTakeoverKey()
            action.account = account.rawValue
            action.allowsRecovery = account == signer.account && recovery?.allowed == true
            _ = try await signer.submit(.replaceTakeoverKey(action), channel: channel)
        }
        for delegate in found.delegates {
            let action: Administration = .delegate(delegate, [])
            _ = try await signer.submit(action.action, channel: channel)
        }
    }
}
