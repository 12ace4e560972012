import Ledger
import Primitives
package import Wire

/// An operation on independent items, of which a refused one does not stop the others.
///
/// Each round takes as many items as fit. A round applies whole or not at all, so after a refusal
/// dry runs find the refused items, and the round is sent again without them.
package final class SetOperation {
    /// Another run with the same key has finished the operation.
    fileprivate struct FinishedElsewhere: Error {
        let receipts: [FinalReceipt]
    }

    package let signer: Signer
    /// Nil under rules 10.
    private var runner: Runner<Bool>?
    private var hasFailures: Bool = false
    /// Whether rounds are recorded, but not the last one.
    private var isOpen: Bool = false
    /// Whether a round was refused, so that later ones are tried first.
    private var expectsRefusals: Bool = false

    fileprivate init(_ request: OperationRequest, by signer: Signer) async throws {
        self.signer = signer
        var runner: Runner<Bool> = try await .init(request, by: signer, channel: .api)
        let start: Runner<Bool>.Start = try await runner.start()
        if let finished = start.finished { throw FinishedElsewhere(receipts: finished.receipts) }
        self.runner = start.hasOperations ? runner : nil
        isOpen = start.hasRounds
    }

    /// A repetition then tries the failed items again, and does not report a success.
    package func leaveUnfinished() { hasFailures = true }

    /// Submits one step for each item, in their order.
    ///
    /// - Parameters:
    ///   - isLast: false if more items may follow.
    ///   - isMinimal: whether the receipts need no events.
    package func submit<Subject>(
        each items: [(subject: Subject, submission: Signer.Submission)], channel: ProtoChannel,
        isLast: Bool = true, isMinimal: Bool = true, report: (Subject, BulkResult) -> Void
    ) async throws {
        guard runner != nil else {
            return try await signer.submit(
                each: items, channel: channel, isMinimal: isMinimal, report: report)
        }
        try await submit(items.map { [$0] }, in: nil, channel, isLast: isLast) {
            $0[0].submission
        } report: {
            report($0[0].subject, $1)
        }
    }

    /// Submits each list as one step, without the items that are refused.
    ///
    /// - Parameter field: the name of the list in its action.
    /// - Throws: a refusal of a whole list.
    func submit<Item>(
        lists: [[Item]], in field: String, channel: ProtoChannel, isLast: Bool,
        as action: ([Item]) -> ProtoTransactionBody.OneOf_Action,
        report: ([Item], BulkResult) -> Void
    ) async throws {
        guard runner != nil else {
            return try await signer.submit(lists: lists, in: field, channel: channel, as: action) {
                for (items, result) in $0 { report(items, result) }
            }
        }
        try await submit(
            lists.filter { !$0.isEmpty }, in: field, channel, isLast: isLast,
            as: { Signer.Submission(action: action($0)) }, report: report)
    }

    private func submit<Item>(
        _ lists: [[Item]], in field: String?, _ channel: ProtoChannel, isLast: Bool,
        as step: ([Item]) -> Signer.Submission, report: ([Item], BulkResult) -> Void
    ) async throws {
        var open: ArraySlice<[Item]> = lists[...]
        var refusal: (any Error)?
        while !open.isEmpty {
            var round: SetRound<Item> = try await .init(firstOf: open, in: field, by: signer, step)
            open.removeFirst(round.lists.count)
            if expectsRefusals {
                let hasChanged: Bool = try await round.sift(step) { report($0, .refused($1)) }
                if let refusal, !hasChanged { throw refusal }
                open.insert(contentsOf: round.postponed, at: open.startIndex)
            }
            do {
                let receipts: [FinalReceipt] = try await send(
                    round.lists.map(step), channel, isLast: isLast && open.isEmpty)
                for (items, receipt) in zip(round.lists, receipts) { report(items, .done(receipt)) }
                refusal = nil
            } catch  where Signer.refusal(error) != nil && (field == nil || !(error is Unconfirmed))
            {
                refusal = error
                expectsRefusals = true
                open.insert(contentsOf: round.lists, at: open.startIndex)
            }
        }
    }

    private func send(_ steps: [Signer.Submission], _ channel: ProtoChannel, isLast: Bool)
        async throws -> [FinalReceipt]
    {
        guard !steps.isEmpty else { return [] }
        let ends: Bool = isLast && !hasFailures
        runner?.channel = channel
        let done: FinishedOperation<Bool>? = try await runner?.run(
            { plan in
                for step in steps { plan.add(step.action, reads: step.reads) }
                plan.isLast = ends
                return true
            }, confirm: { _ in }, isOneRound: true)
        let receipts: [FinalReceipt] = done?.receipts ?? []
        if receipts.last?.isRepeated == true { throw ClientFailure.refused(.init(.alreadySo)) }
        guard done?.value != nil else { throw FinishedElsewhere(receipts: receipts) }
        isOpen = !ends
        return receipts.suffix(steps.count)
    }

    /// Needs a round of its own only if nothing was left for the round that should have been last.
    fileprivate func finish() async throws {
        guard isOpen, !hasFailures else { return }
        _ = try await runner?.run({ _ in true }, confirm: { _ in })
    }
}

extension Signer {
    /// Carries out an operation on a set of independent items.
    ///
    /// - Parameter work: reads which items are open, and submits them.
    /// - Returns: the steps of another run that has finished the operation; otherwise nil.
    @discardableResult
    package func run(set request: OperationRequest, _ work: (SetOperation) async throws -> Void)
        async throws -> [FinalReceipt]?
    {
        do {
            let set: SetOperation = try await .init(request, by: self)
            try await work(set)
            try await set.finish()
            return nil
        } catch let finished as SetOperation.FinishedElsewhere {
            return finished.receipts
        }
    }
}
