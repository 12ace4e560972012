import Consensus
import Primitives

/// Where the agreement stands, for operators.
struct AgreementState: Sendable {
    var epoch: Epoch
    var view: View
    /// Whose turn the view is.
    var leader: Int
    /// This node's index; nil for an observer.
    var ownIndex: Int?
    /// There is work, and the view's timers run.
    var isBusy: Bool
    /// After so long without a block one is made all the same; 0 for never.
    var heartbeatMilliseconds: UInt64
    /// Final blocks are known that are not here yet.
    var isBehind: Bool
    /// The last view in which this node votes for no block yet, after its votes were lost.
    var recoversThrough: View?
    /// Its votes were lost, and it does not know yet up to which view.
    var isPaused: Bool
    /// The newest view that is known to be final, and the one that is written here.
    var known: Position
    var reached: Position
    /// Of the newest block that is written here.
    var height: Height
    /// Each authority's newest vote.
    var lastVotes: [Position?]
    /// Authorities that seem dead.
    var silent: [Int]
    /// The authorities by index.
    var members: [PeerDirectory.Member]

    func vote(of index: Int) -> Position? {
        lastVotes.indices.contains(index) ? lastVotes[index] : nil
    }

    init(
        _ machine: ConsensusMachine, _ members: [PeerDirectory.Member], height: Height
    ) {
        self.members = members
        self.height = height
        epoch = machine.epoch
        view = machine.current
        leader = machine.leader
        ownIndex = machine.ownIndex
        isBusy = machine.isBusy
        heartbeatMilliseconds = machine.parameters.heartbeatMilliseconds
        isBehind = machine.isBehind
        recoversThrough = machine.recoversThrough
        isPaused = machine.hasUnboundedLoss
        known = Position(epoch: machine.epoch, view: machine.finalised.view)
        reached = Position(epoch: machine.epoch, view: machine.applied)
        lastVotes = machine.lastVotes
        silent = machine.silentAuthorities
    }
}

extension AgreementState {
    /// Why this authority votes for no block. The log's own reason for a pause is set later than
    /// this state and cleared earlier, so by itself it would show the node as voting in between.
    var recovery: OperationLog.Silence? {
        if isPaused {
            return OperationLog.Silence(
                reason: "votes may have been lost", advice: "Ask again in a moment.")
        }
        return recoversThrough.map { view in
            OperationLog.Silence(
                reason: "its older votes are lost; it votes for blocks again after view \(view)",
                advice: "Wait: this ends by itself while the other authorities are connected.")
        }
    }
}
