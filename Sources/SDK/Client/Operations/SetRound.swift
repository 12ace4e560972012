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
            guard let position, lists.indices.contains(position) else {
                // The checks before signing do not say which step they mean.
                guard !hasTriedSingly else { throw ClientFailure.refused(reason) }
                hasTriedSingly = true
                try await trySingly(lists.indices, step, refused)
                continue
            }
            if reason.code == .groupInvalid, position > 0 {
                postponed = lists[position...] + postponed
                lists.removeSubrange(position...)
                continue
            }
            let item: Int? = field.map(reason.index(in:)) ?? 0
            guard let item, lists[position].indices.contains(item) else {
                throw ClientFailure.refused(reason)
            }
            refused([lists[position].remove(at: item)], reason.withoutStep)
            // The ledger names only the first refusal, so going on like this would be quadratic.
            if refusals.isMultiple(of: Signer.resends), field != nil || !hasTriedSingly {
                hasTriedSingly = true
                let end: Int = field == nil ? lists.count : position + 1
                try await trySingly(position..<end, step, refused)
            }
            lists.removeAll(where: \.isEmpty)
        }
        return refusals > 0
    }

    private mutating func trySingly(
        _ positions: Range<Int>, _ step: ([Item]) -> Signer.Submission,
        _ refused: ([Item], FailureReason) -> Void
    ) async throws {
        let singles: [Signer.Submission] = lists[positions].joined().map { step([$0]) }
        let found: Reasons = .init()
        try await forEachAtOnce(singles.indices) { [signer, field] index in
            let reason: FailureReason? = try await SetRound<Never>.refusal(
                of: [singles[index]], signer, field)
            found.byIndex.withLock { $0[index] = reason }
        }
        let reasons: [Int: FailureReason] = found.byIndex.withLock { $0 }
        var index: Int = 0
        for position in positions {
            var accepted: [Item] = []
            for item in lists[position] {
                if let reason = reasons[index] {
                    refused([item], reason)
                } else {
                    accepted.append(item)
                }
                index += 1
            }
            lists[position] = accepted
        }
        lists.removeAll(where: \.isEmpty)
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
