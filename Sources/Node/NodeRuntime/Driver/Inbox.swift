import Consensus
import FairShares
import Gateway
import Ledger
import Primitives
import Replica
import Synchronization

/// What the driver takes in, one after the other.
enum Input: Sendable {
    /// Clients of this node wait for the answers.
    case submitted([CheckedTransaction])
    /// Passed on by a peer.
    case passedOn([CheckedTransaction], PeerWindow.Share)
    /// A client wants to read a state that has all that is final by now; decided when it has.
    case inquired(PendingDecision)
    case connected(PublicKey)
    case disconnected(PublicKey)
    /// Decoded and not checked; the window gets its room back once it is handled.
    case message(PeerMessage, from: PublicKey, PeerWindow.Share)
    /// The message of that share was checked: nil when it was not worth handing in.
    case checked(ReplicaMachine.Event?, from: PublicKey, CertificateKey?, PeerWindow.Share)
    /// An authority asks for a profile.
    case profileAsked(Digest, from: PublicKey, PeerWindow.Share)
    /// What a peer sent is no message.
    case misbehaved(PublicKey, String)
    /// A peer's question for blocks was answered.
    case served(PublicKey)
    /// A time that was waited for has come.
    case woke(Instant)
}

/// The driver's one bounded inbox, and what was decided lately.
///
/// Clients never wait for room: a full inbox is an answer, `busy`, and is counted. What peers send
/// is bounded by their windows, see ``PeerWindow``.
final class Inbox: Sendable {
    /// A client's transaction, and the account whose share it takes.
    typealias Submission = (transaction: CheckedTransaction, sender: AccountID)

    private struct Pending {
        let verdict: PendingDecision
        /// Of each step.
        let submissionHashes: [Digest]
        let signers: [PublicKey]
        let size: Int
        let lease: ShareBook.Lease
        let since = ContinuousClock.now
    }

    private struct State {
        var inputs: [Input] = []
        /// Since the driver last looked; they reach it as one input.
        var submitted: [CheckedTransaction] = []
        var pending: [Digest: Pending] = [:]
        /// How many of the pending transactions a key signs.
        var signers: [PublicKey: Int] = [:]
        var bytes = 0
        var decided = VerdictMemory()
        var dropped: UInt64 = 0
        var isClosed = false
        /// The driver takes nothing more.
        var hasEnded = false
        /// The driver, while it has nothing to do.
        var waiter: UnsafeContinuation<Void, Never>?

        mutating func take(_ submission: Submission, _ limits: NodeLimits, _ shares: ShareBook)
            -> Acceptance
        {
            let checked = submission.transaction
            let transaction = checked.transaction
            let size = Inbox.size(of: transaction)
            if isClosed { return .closed }
            if pending[transaction.id] != nil { return .known }
            guard pending.count < limits.transactions, size <= limits.bytes - bytes,
                let lease = try? shares.hold(
                    Admission.weight(of: transaction), of: .pendingTransactions,
                    for: .account(submission.sender))
            else {
                dropped += 1
                return .full
            }
            let signers = transaction.steps.flatMap(\.signers).map(\.key)
            pending[transaction.id] = Pending(
                verdict: PendingDecision(),
                submissionHashes: transaction.steps.map(\.submissionHash),
                signers: signers, size: size, lease: lease)
            for key in signers { self.signers[key, default: 0] += 1 }
            bytes += size
            submitted.append(checked)
            return .taken
        }

        mutating func remove(_ id: Digest) -> Pending? {
            guard let gone = pending.removeValue(forKey: id) else { return nil }
            bytes -= gone.size
            gone.lease.release()
            for key in gone.signers {
                let left = (signers[key] ?? 1) - 1
                signers[key] = left > 0 ? left : nil
            }
            return gone
        }
    }

    enum Acceptance {
        case taken, full, closed, known
    }

    private let limits: NodeLimits
    private let shares: ShareBook
    private let state: Mutex<State>
    /// Until when clients wait for verdicts.
    let deadlines = Deadlines()

    init(limits: NodeLimits, shares: ShareBook) {
        self.shares = shares
        self.limits = limits
        state = Mutex(State(decided: VerdictMemory(limit: limits.verdicts)))
    }

    /// Takes clients' transactions in, in their order.
    func submit(_ transactions: [Submission]) -> [Acceptance] {
        waking { state in transactions.map { state.take($0, limits, shares) } }
    }

    /// Changes the state, and wakes the driver where it waits.
    private func waking<Result: Sendable>(_ change: (inout State) -> Result) -> Result {
        let (result, waiter) = state.withLock { state in (change(&state), state.waiter.take()) }
        waiter?.resume()
        return result
    }

    /// Bytes that a waiting transaction holds: what was sent, and the reads unpacked.
    static func size(of transaction: Transaction) -> Int {
        transaction.bytes.count + transaction.readCount * MemoryLayout<ReadRow>.stride
    }

    /// Takes in anything else; nothing after ``close()``.
    func put(_ input: Input) {
        let isOpen = waking { state in
            if !state.isClosed { state.inputs.append(input) }
            return !state.isClosed
        }
        if !isOpen { input.share?.giveBack() }
    }

    /// The driver takes nothing more; what comes is kept until ``close(because:)``.
    func end() { waking { $0.hasEnded = true } }

    /// All that has come, once something may have; nil after ``end()``.
    func next() async -> [Input]? {
        await withUnsafeContinuation { (driver: UnsafeContinuation<Void, Never>) in
            let waits = state.withLock { state in
                guard state.inputs.isEmpty, state.submitted.isEmpty, !state.hasEnded else {
                    return false
                }
                state.waiter = driver
                return true
            }
            if !waits { driver.resume() }
        }
        return state.withLock { state in
            guard !state.hasEnded else { return nil }
            defer { (state.inputs, state.submitted) = ([], []) }
            guard !state.submitted.isEmpty else { return state.inputs }
            // First, so that a block which the others' votes ask for has them.
            return [.submitted(state.submitted)] + state.inputs
        }
    }

    /// Takes out of their turn the peers' runs of blocks that are worth a check.
    func takeRuns(where isWorthACheck: (PeerMessage) -> Bool) -> [Input] {
        state.withLock { state in
            var runs: [Input] = []
            state.inputs.removeAll { input in
                guard case .message(let message, _, _) = input, case .blocks = message,
                    isWorthACheck(message)
                else { return false }
                runs.append(input)
                return true
            }
            return runs
        }
    }

    /// The driver has decided about a client's transaction.
    ///
    /// - Returns: how long it has waited here; nil when it does not wait.
    @discardableResult
    func decide(_ id: Digest, _ decision: PendingDecision.Decision) -> Duration? {
        let pending = state.withLock { state -> Pending? in
            guard let pending = state.remove(id) else { return nil }
            state.decided.remember(id, pending.verdict)
            return pending
        }
        pending?.verdict.decide(decision)
        return pending.map { ContinuousClock.now - $0.since }
    }

    func isPending(_ id: Digest) -> Bool { state.withLock { $0.pending[id] != nil } }

    /// Whether this very submission waits: the id alone says nothing about the signatures.
    func holds(_ transaction: Transaction) -> Bool {
        let pending: [Digest]? = state.withLock { $0.pending[transaction.id]?.submissionHashes }
        return pending?.elementsEqual(transaction.steps.lazy.map(\.submissionHash)) ?? false
    }

    /// Whether a key signs a transaction that waits, and so was vouched for.
    func hasSigner(_ key: PublicKey) -> Bool { state.withLock { $0.signers[key] != nil } }

    /// The verdict on a transaction that waits or was decided lately.
    func verdict(of id: Digest) -> PendingDecision? {
        state.withLock { $0.pending[id]?.verdict ?? $0.decided[id] }
    }

    var pendingCount: Int { state.withLock { $0.pending.count } }
    var droppedCount: UInt64 { state.withLock { $0.dropped } }

    /// Takes nothing in any more; whoever waits is told that the node cannot say what becomes of
    /// it.
    ///
    /// - Parameter reason: nil where the node is stopping.
    func close(because reason: String? = nil) {
        let (left, inputs) = state.withLock { state in
            state.isClosed = true
            let left = Array(state.pending.keys)
            let inputs = state.inputs
            (state.inputs, state.submitted) = ([], [])
            return (left, inputs)
        }
        end()
        for input in inputs { input.share?.giveBack() }
        for id in left {
            decide(id, .failure(GatewayError.unavailable(reason ?? "the node is stopping")))
        }
    }
}

extension Input {
    /// The room that a peer's input takes in its window.
    var share: PeerWindow.Share? {
        switch self {
        case .passedOn(_, let share), .message(_, _, let share), .checked(_, _, _, let share),
            .profileAsked(_, _, let share):
            share
        default: nil
        }
    }
}

/// The latest verdicts by id; the oldest make room for new ones.
private struct VerdictMemory {
    private let limit: Int
    private var verdicts: [Digest: PendingDecision] = [:]
    /// A ring, in the order in which they were remembered.
    private var order: [(id: Digest, verdict: PendingDecision)] = []
    private var oldest = 0

    init(limit: Int = 0) { self.limit = limit }

    subscript(id: Digest) -> PendingDecision? { verdicts[id] }

    mutating func remember(_ id: Digest, _ verdict: PendingDecision) {
        guard limit > 0 else { return }
        verdicts[id] = verdict
        if order.count < limit {
            order.append((id, verdict))
            return
        }
        let gone = order[oldest]
        // The same id may have been decided again since.
        if verdicts[gone.id] === gone.verdict { verdicts[gone.id] = nil }
        order[oldest] = (id, verdict)
        oldest = (oldest + 1) % limit
    }
}
