package import Gateway
import Ledger
import Merkle
import Primitives
import Replica
import Synchronization
import Wire

/// What the driver tells others about the node: a snapshot, written by one, read by all.
package final class NodeHealth: Sendable {
    /// Why a node is not ready, and what to do.
    struct Unreadiness: Equatable, Sendable {
        let reason: String
        var advice = ""
    }

    private struct State {
        var head: ChainHead?
        var authorities: [String] = []
        var operation = OperationLog()
        var pending = 0
        /// Why the last write failed.
        var failure: Unreadiness?
        /// What keeps the chain where it is.
        var refused: RefusedBlock?
        /// What is wrong with the chain's file; nothing but a start ends it.
        var damage: Unreadiness?
        var isStopping = false
        var webhooks: [OperationStatus.Webhook] = []
        var watched: [NodeTrouble] = []
        var whenStopping: [@Sendable () -> Void] = []

        func unreadiness(
            at uptime: UInt64, _ newer: ProgramVersion? = nil
        ) -> Unreadiness? {
            if isStopping { return Unreadiness(reason: "the node is stopping") }
            guard let head else {
                return Unreadiness(
                    reason: "the chain is being loaded",
                    advice: "Wait: this is normal after a start.")
            }
            if let failure { return failure }
            if let refused {
                let advice =
                    damage.map { "\($0.reason). \($0.advice)" } ?? RefusedBlock.advice(newer)
                return Unreadiness(reason: refused.description, advice: advice)
            }
            if let damage { return damage }
            return operation.lag(of: head.height, at: uptime)
        }
    }

    private let state = Mutex(State())
    /// Milliseconds of a clock that never goes back.
    private let uptime: @Sendable () -> UInt64
    /// Told of each new head, after what else is told here.
    let watch = HeadWatch()
    let members: MemberReports = .init()

    package init(uptime: @escaping @Sendable () -> UInt64) { self.uptime = uptime }

    func update(_ replica: ChainReplica, agreement: AgreementState, at moment: OperationMoment) {
        state.withLock {
            if $0.head?.height != replica.head.height {
                $0.operation.headMoved(to: replica.head.timeMilliseconds, at: moment)
                $0.refused = nil
            }
            $0.head = replica.head
            $0.authorities = replica.authorities.members.map(\.name)
            $0.operation.take(agreement, hasPending: $0.pending > 0, at: moment)
        }
        watch.moved(to: replica.head.height)
    }

    /// Changes what operators are told.
    func note(_ change: (inout OperationLog) -> Void) { state.withLock { change(&$0.operation) } }

    var operation: OperationLog { state.withLock { $0.operation } }

    var webhooks: [OperationStatus.Webhook] { state.withLock { $0.webhooks } }

    /// Takes note of how webhooks are, which are not the driver's.
    package func note(webhooks: [OperationStatus.Webhook]) {
        state.withLock { $0.webhooks = webhooks }
    }

    /// The problems that the ``TroubleWatch`` has last found.
    var watched: [NodeTrouble] {
        get { state.withLock { $0.watched } }
        set { state.withLock { $0.watched = newValue } }
    }

    func setPending(_ count: Int) { state.withLock { $0.pending = count } }

    /// Of the newest final block; 0 before the chain is loaded.
    var height: Height { state.withLock { $0.head?.height ?? Height(0) } }

    /// Of the newest final block.
    var headTimeMilliseconds: UInt64 { state.withLock { $0.head?.timeMilliseconds ?? 0 } }

    /// Why the last write failed, or nil.
    var failure: String? { state.withLock { $0.failure?.reason } }

    /// Why nothing can be taken in, or nil.
    var refusesSubmissions: String? {
        state.withLock { $0.failure?.reason ?? $0.refused?.description }
    }

    /// Whether a final block cannot be taken in here.
    var isRefusing: Bool { state.withLock { $0.refused != nil } }

    /// Whether the last write failed.
    var isFailing: Bool { state.withLock { $0.failure != nil } }

    func storeFails(_ reason: String, advice: String) {
        state.withLock { $0.failure = Unreadiness(reason: reason, advice: advice) }
    }
    func storeWorks() { state.withLock { $0.failure = nil } }
    func found(damage: String) {
        state.withLock {
            $0.damage = Unreadiness(
                reason: damage,
                advice: """
                    What it serves may be wrong. Read 'drec help troubleshooting' \
                    before you restore anything.
                    """)
        }
    }

    func foundMoved() {
        state.withLock {
            $0.damage = Unreadiness(
                reason: "chain.sqlite was moved or deleted while the node runs",
                advice: """
                    Anything it receives now will be lost when it stops. Stop it, put the file \
                    back or read 'drec help back-up-and-restore', and start it again.
                    """)
        }
    }

    /// The chain goes no further here until the head moves all the same.
    ///
    /// - Returns: the block, nil where it was told before.
    @discardableResult
    func refuses(_ reason: String) -> RefusedBlock? {
        state.withLock { state in
            let next = (state.head?.height.rawValue ?? 0) &+ 1
            guard state.refused?.height.rawValue != next else { return nil }
            state.refused = RefusedBlock(height: Height(next), reason: reason)
            return state.refused
        }
    }

    /// What is to be done as soon as the node is told to stop.
    func whenStopping(_ action: @escaping @Sendable () -> Void) {
        state.withLock { $0.whenStopping.append(action) }
    }

    /// From now on nobody should send anything here; there is no way back.
    func stops() {
        let actions = state.withLock { state in
            state.isStopping = true
            return state.whenStopping
        }
        watch.stops()
        for action in actions { action() }
    }

    /// Why the node is not ready, or nil.
    package var notReadyBecause: String? {
        state.withLock { $0.unreadiness(at: uptime())?.reason }
    }

    func status(
        version: String, network: Digest, base: FinalHeader? = nil,
        newer: ProgramVersion? = nil
    ) -> NodeStatus {
        state.withLock { state in
            let head = state.head
            let unreadiness = state.unreadiness(at: uptime(), newer)
            return NodeStatus(
                height: head?.height ?? Height(0), headHash: head?.hash ?? network,
                headTimeMilliseconds: head?.timeMilliseconds ?? 0,
                logSize: head?.frontier.size ?? 0, logRoot: head?.frontier.root ?? .zero,
                stateRoot: head?.stateRoot ?? .zero, epoch: head?.epoch ?? Epoch(0),
                view: head?.view ?? View(0), authorities: state.authorities,
                pendingTransactions: state.pending,
                notReadyBecause: unreadiness?.reason, advice: unreadiness?.advice ?? "",
                warning: state.operation.warning(at: uptime()), version: version, base: base)
        }
    }
}
