import Ledger
import Localization
import Primitives
import Wire

/// The result for one member of a set. A refusal never stops the others.
package enum BulkResult: Sendable {
    case done(FinalReceipt)
    case refused(FailureReason)
}

/// Work on a whole set, in as few requests as the limits permit.
extension Signer {
    /// Submits each list as one transaction, and again without an item that is refused (L9).
    ///
    /// - Parameters:
    ///   - field: the name of the list in its action.
    ///   - report: is told of accepted lists and of refused items, request by request.
    /// - Throws: a failure of a whole transaction, after reporting the others of its request.
    func submit<Item>(
        lists: [[Item]], in field: String, channel: ProtoChannel, isMinimal: Bool = true,
        as action: ([Item]) -> ProtoTransactionBody.OneOf_Action,
        report: ([(items: [Item], result: BulkResult)]) async throws -> Void
    ) async throws {
        var open = lists.filter { !$0.isEmpty }.map { (items: $0, refusals: 0) }
        while !open.isEmpty {
            let results = try await submit(
                firstOf: open.prefix(Signer.atOnce).map { Submission(action: action($0.items)) },
                channel: channel, isMinimal: isMinimal, itemsOf: field)
            var (decided, again) = ([(items: [Item], result: BulkResult)](), open.prefix(0))
            var failure: (any Error)?
            for ((items, refusals), result) in zip(open, results) {
                switch result {
                case .success(let receipt): decided.append((items, .done(receipt)))
                case .failure(let refused as ItemRefused) where refused.index < items.count:
                    var others = items
                    decided.append(([others.remove(at: refused.index)], .refused(refused.reason)))
                    again += others.batched(upTo: refusals < Signer.resends ? .max : 1)
                        .map { ($0, refusals + 1) }
                case .failure(let error):
                    // Callers take a refusal to mean that nothing can still become final.
                    if failure.map({ Signer.refusal($0) != nil }) ?? true { failure = error }
                }
            }
            open.replaceSubrange(..<results.count, with: again)
            try await report(decided)
            if let failure { throw failure }
        }
    }

    static func unconfirmed(_ doubt: Phrase) -> FailureReason {
        FailureReason(doubt, advice: "Give --yes to do it.")
    }

    static func refusal(_ error: any Error) -> FailureReason? {
        if let doubt = error as? Unconfirmed { return unconfirmed(doubt.phrase) }
        if case ClientFailure.refused(let reason) = error { return reason }
        return (error as? AlreadyProposed)?.reason
    }
}
