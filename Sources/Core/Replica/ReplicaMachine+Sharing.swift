import Ledger
import Primitives
import Wire

/// What clients of this node gave and the others cannot have yet.
struct UnsharedTransactions {
    private static let rememberedLimit = 4_096

    /// New ones, in order.
    fileprivate var untried: [Digest] = []
    /// Those that did not hold when they were tried.
    fileprivate var held: [Digest] = []
    /// The newest block that they were tried on, and what those that held changed on top of it.
    fileprivate var outlook: (base: Digest, changes: StateOverlay)?

    /// Left the pool, though the others may have them still; the newest ones.
    private var outside: Set<Digest> = []
    private var order: [Digest] = []

    mutating func add(_ id: Digest) { untried.append(id) }

    func isOutside(_ id: Digest) -> Bool { outside.contains(id) }

    mutating func remember(outside id: Digest) {
        guard outside.insert(id).inserted else { return }
        order.append(id)
        guard order.count > UnsharedTransactions.rememberedLimit else { return }
        for old in order.prefix(order.count / 2) { outside.remove(old) }
        order.removeFirst(order.count / 2)
    }
}

extension ReplicaMachine {
    /// Hands on what clients gave, once it would hold on the newest block with those before it.
    ///
    /// What nobody else has cannot become final, so its refusal is true for good
    /// (``refuse(_:_:)``). Were it passed on first, others that know a newer state would make it
    /// final while this node refuses it on its own.
    mutating func shareWhatHolds(_ final: any FinalChain) throws {
        guard !unshared.untried.isEmpty || !unshared.held.isEmpty else { return }
        let newest = executed.blocks.max { $0.header.view < $1.header.view }
        let base = newest?.hash ?? head.hash
        let isNew = unshared.outlook?.base != base
        guard isNew || !unshared.untried.isEmpty else { return }
        let tip = newest.flatMap { self.tip($0, final) } ?? finalTip(final)
        let known = isNew ? nil : unshared.outlook?.changes
        unshared.outlook = nil
        var execution = try trial(on: tip, continuing: known?.rebased(on: tip.leaves))
        var candidates = unshared.untried
        unshared.untried = []
        if isNew {
            let count = min(unshared.held.count, ReplicaLimits.heldTransactions)
            candidates.insert(contentsOf: unshared.held.prefix(count), at: 0)
            unshared.held.removeFirst(count)
        }
        var shared: [Transaction] = []
        for entry in candidates.compactMap({ pool[$0] }) {
            let id = entry.transaction.id
            if try entry.isShared || has(.sharesUnjudged) || holds(entry, in: &execution) {
                pool.markShared(id)
                shared.append(entry.transaction.transaction)
            } else {
                unshared.held.append(id)
                if !isFresh(since: entry.question) { askHowFar() }
            }
        }
        unshared.outlook = (base, execution.state.rebased(on: EmptyState()))
        if unshared.held.count > 2 * pool.count + ReplicaLimits.heldTransactions {
            unshared.held.removeAll { !pool.contains($0) }
        }
        guard !shared.isEmpty else { return }
        effects.append(.forward(shared))
        if forwardDue == nil { armForward() }
    }

    /// Forwards a valid transaction that was invalid when it arrived. Time alone can cause that,
    /// and a network at rest makes no block that would have it tried again.
    mutating func shareIfHeld(_ entry: Mempool.Entry) {
        let id: Digest = entry.transaction.id
        guard !entry.isShared, unshared.outlook?.base == head.hash,
            let index = unshared.held.firstIndex(of: id)
        else { return }
        unshared.held.remove(at: index)
        pool.markShared(id)
        effects.append(.forward([entry.transaction.transaction]))
        if forwardDue == nil { armForward() }
    }

    private func holds(
        _ entry: Mempool.Entry, in execution: inout BlockExecution
    ) throws -> Bool {
        do {
            _ = try execution.apply(entry.transaction.transaction)
            return true
        } catch is Refusal {
            return false
        }
    }
}
