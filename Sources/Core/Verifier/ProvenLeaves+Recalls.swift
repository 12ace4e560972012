import Primitives
import Wire

extension ProvenLeaves {
    var hasMarks: Bool { lots.contains { $0.value.recall > 0 } }

    /// The facts from the lots' marks, each of which needs its recall's leaf.
    ///
    /// - Throws: ``ProofFailure`` of the step ``ProofStep/lineage``.
    mutating func recallFacts() throws(ProofFailure) -> [Standing.Fact] {
        var statuses: [UInt64: ProtoRecallStatus] = [:]
        var facts: [Standing.Fact] = []
        for (range, lot) in lots where lot.recall > 0 {
            if statuses[lot.recall] == nil {
                statuses[lot.recall] = try value(ProtoRecallValue.self, Key(.recall, lot.recall))?
                    .status(at: time.rawValue)
            }
            guard let status = statuses[lot.recall] else {
                throw ProofFailure(.lineage, "no leaf of recall \(lot.recall)")
            }
            facts += Standing.Fact.ofMark(
                on: range, isReplaced: lot.replacedBy > 0, recallIs: status)
        }
        return facts
    }
}

extension SignedMovement {
    /// A replacement takes the D-RECs of the producer that the recall names. That the recall was
    /// final, and the D-RECs were owed, rests on the quorum's word.
    static func ofRecall(
        _ entry: ProvenEntry, _ event: ProtoLotsMoved, among entries: [UInt64: ProvenEntry]
    ) throws(ProofFailure) -> SignedMovement? {
        guard case .recall(let action) = entry.body.action, action.step == .replace,
            event.action == .replace
        else { return nil }
        guard action.recall < entry.index, let opening = entries[action.recall]?.body.recall,
            opening.step == .open
        else {
            throw ProofFailure(
                .lineage, "entry #\(entry.index): entry #\(action.recall) opened no recall")
        }
        guard [opening.terms.producer, action.holder].contains(entry.body.account) else {
            throw ProofFailure(.lineage, "entry #\(entry.index): a stranger signed the replacement")
        }
        return SignedMovement(
            "replace", action.replacements.map { DRECRange(proven: $0) },
            Terms(from: opening.terms.producer, to: action.holder, takes: [.active]))
    }
}
