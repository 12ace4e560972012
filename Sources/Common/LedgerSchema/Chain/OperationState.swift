import Foundation
package import Ledger
package import Primitives
package import Wire

/// The state of one operation id as a key sees it, with all else that signing a round needs.
package struct OperationState: Sendable {
    /// The entries of one round.
    package struct Round: Equatable, Sendable {
        package let entry: LogIndex
        package let steps: Int

        package init(entry: LogIndex, steps: Int) {
            (self.entry, self.steps) = (entry, steps)
        }
    }

    /// The id's operation under one role.
    package struct Operation: Sendable {
        package let role: KeyRoles
        package let value: ProtoOperationValue
        /// Oldest first, without empty ones. Nil if the node cannot list them all.
        package let rounds: [Round]?

        package init(role: KeyRoles, value: ProtoOperationValue, rounds: [Round]?) {
            (self.role, self.value, self.rounds) = (role, value, rounds)
        }
    }

    /// Each round costs a query one entry, and anybody can add rounds.
    package static let roundLimit: UInt32 = 10_000

    package let entries: UInt64
    package let rules: UInt64
    /// Nil if the key is unknown or removed.
    package var account: AccountID?
    package var roles: KeyRoles = []
    package var highestNonce: UInt64 = 0
    package var operations: [Operation] = []

    package init(entries: UInt64, rules: UInt64) {
        (self.entries, self.rules) = (entries, rules)
    }
}

extension OperationState: Described {
    package static let fields: Fields<OperationState> = Fields("OperationState") {
        Field("entries", .number, "The log's size, for a condition's `read_before`.") { $0.entries }
        Field("rules", .number, "The rules in force. Operations need 11.") { $0.rules }
        Field("account", .optional(.account), "The key's; null if it is unknown or removed.") {
            $0.account?.rawValue
        }
        Field("roles", .roles) { $0.roles.rawValue }
        Field("highestNonce", .number) { $0.highestNonce }
        Field("operations", .list(.record(operation)), "One for each role that used the id.") {
            $0.operations
        }
    }

    private static let operation: Fields<Operation> = Fields {
        Field("role", .roles, "Exactly one.") { $0.role.rawValue }
        Field("nextRound", .small) { $0.value.nextRound }
        Field("finished", .flag) { $0.value.finished }
        Field("userData", .bytes, "Of the latest round.") { $0.value.userData }
        Field(
            "rounds", .optional(.list(.record(round))),
            """
            Oldest first, without those that are only an `endRound`. Null if one is older than \
            the node's snapshot, or there are more than \(roundLimit).
            """
        ) { $0.rounds }
    }

    private static let round: Fields<Round> = Fields {
        Field("entry", .entry, "Its first step.") { $0.entry.rawValue }
        Field("steps", .small) { $0.steps }
    }
}
