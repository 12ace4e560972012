import Ledger
import Primitives
import Synchronization
import Wire

/// The steps of one round of a ``SetOperation``, each made of a list of items.
struct SetRound<Item> {
    private(set) var lists: [[Item]] = []
    /// The steps that the ledger's limit of work leaves for the next round.
    private(set) var postponed: [[Item]] = []
    /// The name of the list in a step's action; nil if a step is one item.
    private let field: String?
    private let signer: Signer

    /// Takes as many steps as fit, and at least one.
    init(
        firstOf open: ArraySlice<[Item]>, in field: String?, by signer: Signer,
        _ step: ([Item]) -> Signer.Submission
    ) async throws {
        self.field = field
        self.signer = signer
        let plan: Plan = try await signer.blankPlan()
        for list in open {
            let next: Signer.Submission = step(list)
            guard lists.isEmpty || plan.hasRoom(for: next.action, reads: next.reads) else { break }
            plan.add(next.action, reads: next.reads)
            lists.append(list)
        }
    }

    /// Takes out items until the ledger would accept the round.
    ///
    /// - Returns: whether it took out any.
    /// - Throws: a refusal that is about no single item.
    mutating func sift(
        _ step: ([Item]) -> Signer.Submission, refused: ([Item], FailureReason) -> Void
    ) async throws -> Bool {
        var refusals: Int = 0
        var hasTriedSingly: Bool = false
        while let reason = try await Self.refusal(of: lists.map(step), signer, field) {
            refusals += 1
            let position: Int? = lists.count == 1 ? 0 : reason.index(in: "steps")
            if let position, position > 0, reason.code == .groupInvalid {
                postponed = lists.dropFirst(position) + postponed
                lists = Array(lists.prefix(position))
            } else if let position, lists.indices.contains(position) {
                try await remove(at: position, for: reason, step, refused)
            } else if field != nil || hasTriedSingly {
                throw ClientFailure.refused(reason)
            }
            // The ledger names only the first refused step, and the checks before signing none.
            if field == nil, !hasTriedSingly, position == nil || refusals == Signer.resends {
                hasTriedSingly = true
                try await trySingly(step, refused)
            }
        }
        return refusals > 0
    }

    /// Takes out a refused step, or all refused items of its list.
    private mutating func remove(
        at position: Int, for first: FailureReason, _ step: ([Item]) -> Signer.Submission,
        _ refused: ([Item], FailureReason) -> Void
    ) async throws {
        guard let field else { return refused(lists.remove(at: position), first.withoutStep) }
        var accepted: [Item] = []
        var rest: [Item] = lists[position]
        var next: FailureReason? = first
        while let reason = next?.withoutStep {
            guard let index = reason.index(in: field), rest.indices.contains(index) else {
                throw ClientFailure.refused(reason)
            }
            refused([rest[index]], reason)
            accepted += rest[..<index]
            rest.removeSubrange(...index)
            next = rest.isEmpty ? nil : try await Self.refusal(of: [step(rest)], signer, field)
        }
        lists[position] = accepted + rest
        lists.removeAll(where: \.isEmpty)
    }

    private mutating func trySingly(
        _ step: ([Item]) -> Signer.Submission, _ refused: ([Item], FailureReason) -> Void
    ) async throws {
        let steps: [Signer.Submission] = lists.map(step)
        let found: Reasons = .init()
        try await forEachAtOnce(steps.indices) { [signer] index in
            let reason = try await SetRound<Never>.refusal(of: [steps[index]], signer, nil)
            found.byIndex.withLock { $0[index] = reason }
        }
        let reasons: [Int: FailureReason] = found.byIndex.withLock { $0 }
        for (index, list) in lists.enumerated() {
            if let reason = reasons[index] { refused(list, reason) }
        }
        lists = lists.indices.filter { reasons[$0] == nil }.map { lists[$0] }
    }

    /// A doubt about a list is its caller's to settle, so lists skip the checks before signing.
    private static func refusal(of steps: [Signer.Submission], _ signer: Signer, _ field: String?)
        async throws -> FailureReason?
    {
        let plan: Plan = try await signer.blankPlan()
        for step in steps {
            let declared = signer.usesAllowance ? step.action.requestingAllowance : nil
            plan.add(declared ?? step.action, reads: step.reads)
        }
        do {
            if field == nil {
                try await DoubleCountingGuard(signer: signer, genesis: signer.genesis())
                    .check(steps)
            }
            _ = try await plan.tried()
            return nil
        } catch {
            guard let reason = Signer.refusal(error) else { throw error }
            return reason
        }
    }
}

private final class Reasons: Sendable {
    let byIndex: Mutex<[Int: FailureReason]> = .init([:])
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
