package import Foundation
package import Primitives
package import Wire

extension StateKey {
    /// Nil for an id of another length.
    package static func operation(_ id: Data, of account: AccountID, role: KeyRoles) -> StateKey? {
        guard id.count == LedgerLimits.operationIDBytes else { return nil }
        let high: UInt64 = id.prefix(8).reduce(0) { $0 << 8 | UInt64($1) }
        let low: UInt64 = id.suffix(8).reduce(0) { $0 << 8 | UInt64($1) }
        return StateKey(.operation, account.rawValue, UInt64(role.rawValue), high, low)
    }

    package static func expiry(of operation: ProtoOperationValue) -> StateKey {
        StateKey(.operationExpiry, operation.expires, operation.lastEntry)
    }
}

extension StateReader {
    /// Nil once it has expired, whether or not its leaf was deleted yet.
    package func operation(
        id: Data, of account: AccountID, role: KeyRoles, at time: Timestamp
    ) throws -> ProtoOperationValue? {
        guard let key = StateKey.operation(id, of: account, role: role),
            let value = try message(ProtoOperationValue.self, for: key)
        else { return nil }
        return time.rawValue < value.expires ? value : nil
    }
}

/// A round that is the next one of its operation.
struct DueRound {
    let round: ProtoRound
    let account: AccountID
    let key: StateKey
    /// The leaf as it is stored, even if it has expired.
    let stored: ProtoOperationValue?
    let entry: LogIndex

    /// The previous round's first entry, plus one; 0 in the first round.
    var previous: UInt64 {
        guard round.number > 0, let stored else { return 0 }
        return stored.lastEntry + 1
    }
}

/// An operation is an id with numbered rounds, each of which applies once (L84).
extension BlockExecution {
    private static let deletedPerNewID: Int = 2

    /// Nil for a transaction without a round.
    func dueRound(of transaction: Transaction) throws -> DueRound? {
        guard transaction.body.hasRound else { return nil }
        let round: ProtoRound = transaction.body.round
        let role: KeyRoles = .init(rawValue: round.role)
        let signer: ProtoKeyValue = try firstSigner(of: transaction)
        let account: AccountID = .init(signer.account)
        guard KeyRoles(rawValue: signer.roles).contains(role),
            let key = StateKey.operation(round.operation, of: account, role: role)
        else {
            throw Refusal(.roundInvalid, "round.role", "The first signer does not hold this role.")
        }
        let stored: ProtoOperationValue? = try state.message(ProtoOperationValue.self, for: key)
        var known: ProtoOperationValue = .init()
        if let stored, context.time.rawValue < stored.expires { known = stored }
        let next: String = "The next round is \(known.nextRound)."
        guard !known.finished, round.number >= known.nextRound else {
            throw Refusal(
                .roundUsed, "round.number", known.finished ? "The operation is finished." : next,
                limit: known.expires)
        }
        guard round.number == known.nextRound else {
            throw Refusal(.roundInvalid, "round.number", next, limit: UInt64(known.nextRound))
        }
        return DueRound(round: round, account: account, key: key, stored: stored, entry: nextIndex)
    }

    /// Follows the last step, when nothing can refuse the transaction any more.
    mutating func use(_ due: DueRound) throws {
        var value: ProtoOperationValue = .init()
        value.nextRound = due.round.number + 1
        value.lastEntry = due.entry.rawValue
        value.finished = due.round.isLast
        value.userData = due.round.userData
        value.expires = context.time.rawValue + LedgerLimits.operationSeconds
        var name: ProtoOperationExpiryValue = .init()
        name.account = due.account.rawValue
        name.role = due.round.role
        name.operation = due.round.operation
        if let stored = due.stored { state.set(nil, for: .expiry(of: stored)) }
        set(value, for: due.key)
        set(name, for: .expiry(of: value))
        if due.round.number == 0 { try deleteExpiredOperations() }
    }

    /// It changes nothing, so the account's status does not matter. The entry is listed under its
    /// account, so a stranger may not send it.
    func endRound(of id: AccountID) throws {
        guard let transaction, transaction.body.hasRound else {
            throw Refusal(.roundInvalid, "round", "EndRound needs a round.")
        }
        let holder: AccountID = .init(try firstSigner(of: transaction).account)
        guard try holder == id || state.value(for: .delegation(from: id, to: holder)) != nil else {
            throw Refusal(.notAuthorised, "signers", "The key has never acted for \(id).")
        }
    }

    private func firstSigner(of transaction: Transaction) throws -> ProtoKeyValue {
        let key: PublicKey = transaction.signers[0].key
        guard let value = try state.keyValue(key) else {
            throw Refusal(.unknownKey, "signers[0].public_key", key.hex)
        }
        guard value.removedAt == 0 else {
            throw Refusal(.keyRemoved, "signers[0].public_key", key.hex)
        }
        return value
    }

    private mutating func deleteExpiredOperations() throws {
        let latest: StateKey = .init(.operationExpiry, context.time.rawValue, .max)
        for _ in 0..<Self.deletedPerNewID {
            guard let start = expirySearchStart else { return }
            let oldest: StateLeaf? = try state.first(atOrAfter: start, upTo: latest)
            expirySearchStart = oldest?.key
            guard let oldest else { return }
            let name: ProtoOperationExpiryValue = try state.decode(
                ProtoOperationExpiryValue.self, oldest.value, oldest.key)
            guard
                let key = StateKey.operation(
                    name.operation, of: AccountID(name.account), role: .init(rawValue: name.role))
            else { throw CorruptStateError(key: oldest.key) }
            state.set(nil, for: key)
            state.set(nil, for: oldest.key)
        }
    }
}
