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

    private typealias Sifted<Item> = (
        accepted: [[Item]], waiting: ArraySlice<[Item]>, hasRefusals: Bool
    )

    package let signer: Signer
    /// Nil under rules 10.
    private var runner: Runner<Bool>?
    private var hasFailures: Bool = false
    /// Whether rounds are recorded, but not the last one.
    private var isOpen: Bool = false
    /// The number of recorded steps that the caller knew of when it chose the open items.
    private var knownSteps: Int
    /// Whether a round was refused, so that later ones are tried first.
    private var expectsRefusals: Bool = false

    fileprivate init(_ request: OperationRequest, by signer: Signer) async throws {
        self.signer = signer
        var runner: Runner<Bool> = try await .init(request, by: signer, channel: .api)
        let start: Runner<Bool>.Start = try await runner.start()
        if let finished = start.finished { throw FinishedElsewhere(receipts: finished.receipts) }
        self.runner = start.hasOperations ? runner : nil
        knownSteps = start.steps
        isOpen = start.steps > 0
    }

    /// For an item that failed before it was submitted. As after a refusal, a repetition then tries
    /// the failed items again, and does not report a success.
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
        // The refusal of a round that a dry run had accepted.
        var refusal: (any Error)?
        while !open.isEmpty {
            let plan: Plan = try await signer.blankPlan()
            var round: [[Item]] = .init(
                open.prefix(plan.append(fitting: open) { Plan.Candidate(step($0)) }))
            open.removeFirst(round.count)
            if expectsRefusals {
                let sifted: Sifted<Item> = try await sift(round, in: field, as: step) {
                    // An open proposal stands for the item that repeats it.
                    if $1.repeatedProposal == nil { leaveUnfinished() }
                    report([$0], .refused($1))
                }
                if let refusal, !sifted.hasRefusals { throw refusal }
                round = sifted.accepted
                open.insert(contentsOf: sifted.waiting, at: open.startIndex)
            }
            do {
                let receipts: [FinalReceipt] = try await send(
                    round.map(step), channel, isLast: isLast && open.isEmpty)
                for (items, receipt) in zip(round, receipts) { report(items, .done(receipt)) }
                refusal = nil
            } catch  where Signer.refusal(error) != nil && (field == nil || !(error is Unconfirmed))
            {
                refusal = expectsRefusals ? error : nil
                expectsRefusals = true
                open.insert(contentsOf: round, at: open.startIndex)
            }
        }
    }

    /// Takes out items until the ledger would accept the round.
    ///
    /// - Parameter field: the name of the list in a step's action; nil if a step is one item.
    /// - Throws: a refusal that is about no single item.
    private func sift<Item>(
        _ lists: [[Item]], in field: String?, as step: ([Item]) -> Signer.Submission,
        refused: (Item, FailureReason) -> Void
    ) async throws -> Sifted<Item> {
        let plan: Plan = try await signer.blankPlan()
        var hasRefusals: Bool = false
        let (accepted, waiting): ([[Item]], ArraySlice<[Item]>) = try await plan.add(
            sifting: lists[...], as: { Plan.Candidate(step($0)) },
            // Nobody is asked in the middle of a set, so a doubt refuses an item. The caller has
            // checked the items of a list.
            guarding: field == nil ? .refusingDoubts : .off,
            refused: { _, list, refusal in
                let reason: FailureReason = refusal.withoutStep
                let index: Int? = if let field { reason.index(in: field) } else { 0 }
                guard let index, list.indices.contains(index) else {
                    throw ClientFailure.refused(reason)
                }
                var others: [Item] = list
                refused(others.remove(at: index), reason)
                hasRefusals = true
                return others.isEmpty ? nil : others
            })
        return (accepted, waiting, hasRefusals)
    }

    private func send(_ steps: [Signer.Submission], _ channel: ProtoChannel, isLast: Bool)
        async throws -> [FinalReceipt]
    {
        guard !steps.isEmpty else { return [] }
        let ends: Bool = isLast && !hasFailures
        runner?.channel = channel
        let done: FinishedOperation<Bool>? = try await runner?.run(
            { [knownSteps] plan in
                // The other run's round may have had the same items.
                guard plan.earlier.count <= knownSteps else {
                    throw ClientFailure.failed(
                        "another run with this idempotency key came first, and is not finished")
                }
                for step in steps { plan.add(step.action, reads: step.reads) }
                plan.isLast = ends
                return true
            }, confirm: { _ in }, isOneRound: true)
        let receipts: [FinalReceipt] = done?.receipts ?? []
        if receipts.last?.isRepeated == true { throw ClientFailure.refused(.init(.alreadySo)) }
        guard done?.value != nil else { throw FinishedElsewhere(receipts: receipts) }
        isOpen = !ends
        knownSteps += steps.count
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

extension Plan.Candidate {
    fileprivate init(_ step: Signer.Submission) { self.init(step.action, reads: step.reads) }
}

extension FailureReason {
    /// An item's refusal is reported beside its own name, not that of its step.
    fileprivate var withoutStep: FailureReason {
        guard let position = index(in: "steps") else { return self }
        var reason: FailureReason = self
        reason.field = field.map { "#" + $0.dropFirst("#/steps/\(position)".count) }
        return reason
    }
}
