import Ledger
import LedgerSchema
import Primitives
import Wire

/// A recall that lapses after its appeal frees its D-RECs in the ledger, although two reviewers
/// found them false and nobody decided otherwise. They stay in doubt until somebody does.
///
/// Before rules 11 a lapsed recall cannot be dismissed, so a new recall can decide it too.
extension ChainAccess {
    /// The D-RECs of the lapsed ones among some recalls, less those that a later one has cleared.
    func undecidedRanges(of recalls: [RecallRecord]) throws -> [DRECRange] {
        let dismissed: [UInt64: [RecallRecord]] = Dictionary(
            grouping: recalls.filter { $0.status == .dismissed }, by: \.value.terms.producer)
        return try recalls.filter { $0.status == .lapsed }.flatMap { lapsed in
            let ranges: [DRECRange] = lapsed.ranges.merged
            let clearing: [RecallRecord] = try dismissed[lapsed.value.terms.producer, default: []]
                .filter { try !ranges.intersecting($0.ranges).isEmpty && clears($0, lapsed) }
            return ranges.subtracting(clearing.flatMap(\.ranges).merged)
        }
    }

    /// The initiative can clear them, and so can either reviewer by taking its accusation back.
    /// Any other reviewer could be the producer's friend.
    private func clears(_ dismissed: RecallRecord, _ lapsed: RecallRecord) throws -> Bool {
        guard dismissed.value.dismissed > lapsed.value.deadline else { return false }
        let accusers: [UInt64] = [lapsed.value.opener, lapsed.value.confirmer]
        return try accusers.contains(dismissed.value.opener) || isDismissedByInitiative(dismissed)
    }

    /// Only the log tells a dismissal from a withdrawal before the confirmation.
    private func isDismissedByInitiative(_ recall: RecallRecord) throws -> Bool {
        guard recall.value.confirmer == 0 else { return true }
        guard try !isBeforeBase(recall.entry) else { return false }
        let query: ListQuery<TransactionRecord> = .init([
            .action: .number(ActionName.recall.rawValue),
            .transactionAccount: .number(recall.value.opener),
        ])
        return try !list(query, limit: .max - 1, at: .maximum, steps: ListSteps(.max)).items
            .contains {
                $0.body.account == recall.value.opener && $0.body.recall.step == .dismiss
                    && $0.body.recall.recall == recall.entry.rawValue
            }
    }
}
