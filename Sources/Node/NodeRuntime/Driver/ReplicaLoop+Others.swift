import Consensus
import Logging
import Primitives
import Replica
import Wire

/// What others' messages say about them, for operators.
extension ReplicaLoop {
    /// How far a peer is, and what its clock shows.
    func noteOthers(by event: ReplicaMachine.Event) {
        guard case .received(let message, let block, .authority(let index)) = event else { return }
        switch message.value {
        case .hello(let hello):
            health.note { $0.heights.hear(index, final: hello.height) }
        case .proposal:
            guard let header = block?.header else { return }
            let moment = operationMoment
            let offset =
                Int64(clamping: header.timeMilliseconds) &- Int64(clamping: moment.time)
            health.note {
                $0.clockOffsetMilliseconds = offset
                $0.clocks.hear(index, proposed: header.timeMilliseconds, at: moment)
                $0.heights.hear(index, proposed: Height(header.height))
            }
        default: break
        }
    }

    /// Says so where it is not the peer but this node that judges a block's transactions wrongly.
    mutating func doubt(_ misdeed: ReplicaMachine.Misdeed, of peer: Consensus.Peer) {
        guard case .wrongTransactions(let hash) = misdeed, case .authority(let index) = peer,
            machine.consensus.isBehind,
            doubted.doubt(hash, from: index, among: machine.committee.count),
            let block = health.refuses("its transactions are not valid here")
        else { return }
        logger.critical(
            "refuses a final block",
            metadata: ["height": "\(block.height)", "hash": "\(hash)"])
    }
}
