import Foundation
import Primitives
package import Wire

/// An entry's place in its group and its operation.
extension TransactionRecord {
    /// The entries of its group; only its own if it is not a step.
    package var groupEntries: Range<UInt64> {
        let first: UInt64 = index.rawValue - min(index.rawValue, UInt64(body.group.position))
        return first..<first + UInt64(max(1, body.group.steps))
    }

    /// Each is left out if the entry does not have it.
    package static let stepFields: Fields<TransactionRecord> = Fields {
        Field("group", .later(.record(group))) { $0.body.hasGroup ? $0 : nil }
        Field("round", .later(.record(round))) { $0.body.hasRound ? $0 : nil }
        Field("conditions", .later(.list(.record(condition)))) {
            $0.body.conditions.isEmpty ? nil : $0.body.conditions
        }
        Field(
            "refersBack", .later(.small),
            "The action's reference was signed as this distance, and is shown resolved."
        ) { $0.body.refersBack == 0 ? nil : $0.body.refersBack }
    }

    private static let group: Fields<TransactionRecord> = Fields {
        Field("hash", .hash) { $0.body.group.hash }
        Field("firstEntry", .entry) { $0.groupEntries.lowerBound }
        Field("position", .small, "From 0.") { $0.body.group.position }
        Field("steps", .small) { $0.body.group.steps }
    }

    private static let round: Fields<TransactionRecord> = Fields {
        Field("operation", .bytes) { $0.body.round.operation }
        Field("role", .roles, "Exactly one.") { $0.body.round.role }
        Field("number", .small, "From 0.") { $0.body.round.number }
        Field("isLast", .flag) { $0.body.round.isLast }
        Field("userData", .bytes) { $0.body.round.userData }
        Field("previousEntry", .entryPlusOne, "The first step of the round before.") {
            $0.receipt.previousRound
        }
    }

    private static let condition: Fields<ProtoCondition> = Fields {
        Field("subject", .word(["thread", "reservation", "documents"])) { "\($0.subject)" }
        Field("number", .number) { $0.number }
        Field("readBefore", .number) { $0.readBefore }
    }
}

extension ProtoTransactionBody {
    /// Such an entry changes nothing but its operation, so it is no activity of its account.
    package var endsRound: Bool {
        if case .endRound = action { true } else { false }
    }
}
