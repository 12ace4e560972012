import Consensus
import Ledger
import Primitives
import Wire

/// Waiting transactions, and whether there is work (C9).
extension ReplicaMachine {
    mutating func submit(
        _ transactions: [CheckedTransaction], _ isOwn: Bool, _ final: any FinalChain
    ) throws {
        guard try transactions.count(where: { try admit($0, isOwn, final) }) > 0 else { return }
        if hasWork {
            tell(.workChanged(isPending: true))
        } else {
            try judgePool(final, saysAgain: true, presumes: true)
        }
    }

    /// - Returns: whether it is new in the pool.
    private mutating func admit(
        _ transaction: CheckedTransaction, _ isOwn: Bool, _ final: any FinalChain
    ) throws -> Bool {
        let id = transaction.id
        if pool.contains(id) {
            if isOwn { pool.markOwn(id) } else { pool.markShared(id) }
            return false
        }
        if let place = try final.place(ofTransaction: id) {
            if isOwn { effects.append(.answer(id, .final(place))) }
            return false
        }
        guard pool.insert(transaction, isOwn: isOwn, question: freshness.asked) else {
            if isOwn { effects.append(.answer(id, .full)) }
            return false
        }
        if isOwn, unshared.isOutside(id) { pool.markShared(id) }
        if isOwn, hasOthers { unshared.add(id) }
        return true
    }

    var hasOthers: Bool { consensus.committee.count > (isAuthority ? 1 : 0) }

    mutating func armForward() {
        forwardDue = now.advanced(byMilliseconds: ReplicaLimits.forwardMilliseconds)
    }

    /// What waits is sent again until it is final, first what clients of this node wait for. The
    /// others' too: a node may have died that told nobody else.
    mutating func forwardAgain(_ final: any FinalChain) throws {
        guard !pool.isEmpty, hasOthers else {
            forwardDue = nil
            return
        }
        guard let due = forwardDue, due <= now else {
            if forwardDue == nil { armForward() }
            return
        }
        armForward()
        if pool.entries.contains(where: \.isPresumedValid) {
            try judgePool(final, saysAgain: false)
        }
        let limit = ReplicaLimits.forwardedTransactions
        var waiting = Array(pool.entries.lazy.filter { $0.isOwn && $0.isShared }.prefix(limit))
        waiting += pool.entries.lazy.filter { !$0.isOwn }.prefix(limit - waiting.count)
        guard !waiting.isEmpty else { return }
        effects.append(.forward(waiting.map(\.transaction.transaction)))
    }

    /// C9: work is pending while a waiting transaction is valid on the final state, or an
    /// authority change is due.
    ///
    /// Tries from the oldest on, to the first one that is valid; those before it are refused, for
    /// nothing that could help them came earlier. While blocks are open or missing that may
    /// change the answer, nothing is refused.
    ///
    /// - Parameter presumes: whether a bulky transaction that was shared counts as valid untried.
    ///   A leader that finds nothing to build tries it, and so does every node that forwards again.
    mutating func judgePool(_ final: any FinalChain, saysAgain: Bool, presumes: Bool = false) throws
    {
        var isPending = !pool.isEmpty
        if isPending, isUpToDate, executed.blocks.isEmpty {
            isPending = try refuseUntilValid(finalTip(final), presumes: presumes)
        }
        isPending = isPending || isChangeDue
        guard isPending != hasWork || saysAgain else { return }
        guard isPending || hasWork else { return }
        hasWork = isPending
        tell(.workChanged(isPending: isPending))
    }

    private mutating func refuseUntilValid(_ tip: BlockTip, presumes: Bool) throws -> Bool {
        var execution = try trial(on: tip)
        var refusals: [(entry: Mempool.Entry, reason: Refusal)] = []
        var valid: Mempool.Entry?
        for entry in pool.entries {
            do {
                if !presumes || !entry.isPresumedValid {
                    _ = try execution.apply(entry.transaction.transaction)
                }
                valid = entry
                break
            } catch let refusal as Refusal {
                refusals.append((entry, refusal))
            }
        }
        for (entry, reason) in refusals { refuse(entry, reason) }
        if let valid { shareIfHeld(valid) }
        return valid != nil
    }

    /// The rules as they would judge a block that is made now.
    ///
    /// - Parameter changes: of transactions that were tried before, over the tip's state.
    func trial(on tip: BlockTip, continuing changes: StateOverlay? = nil) throws -> BlockExecution {
        let time = max(tip.head.timeMilliseconds &+ 1, timeMilliseconds)
        let parameters = try chain.parametersInForce(at: time, on: tip)
        return BlockExecution(
            context: chain.context(time: time, parameters: parameters, on: tip),
            continuing: changes ?? StateOverlay(over: tip.leaves))
    }

    mutating func settleTransactions(of block: FinalBlock) {
        for applied in block.transactions {
            guard let entry = pool.remove(applied.transaction.id), entry.isOwn else { continue }
            let place = TransactionPlace(
                index: applied.index, height: Height(block.header.height))
            effects.append(.answer(applied.transaction.id, .final(place)))
        }
    }

    /// The transactions of blocks that lost wait again. Those that came with a block alone are
    /// passed on: perhaps no other living authority has them, and it may not be this one's turn.
    mutating func putBack(_ losers: [ExecutedBlock], _ final: any FinalChain) throws {
        var returned: [Transaction] = []
        for transaction in losers.flatMap(\.applied).compactMap(\.submitted) {
            guard !pool.contains(transaction.id),
                try final.place(ofTransaction: transaction.id) == nil,
                pool.insert(CheckedTransaction(executed: transaction), isOwn: false)
            else { continue }
            returned.append(transaction)
        }
        if !returned.isEmpty, hasOthers { effects.append(.forward(returned)) }
    }
}
