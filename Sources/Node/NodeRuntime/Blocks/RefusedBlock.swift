import Consensus
package import Gateway
import Ledger
import Primitives
import Replica

/// A block that the authorities made final and that this node cannot take in.
package struct RefusedBlock: Equatable, Sendable {
    /// What to do, whatever the reason.
    static let advice =
        "Install the version of drec that the others run. If it is the same, start this node "
        + "again once; if it refuses the block again, its files are damaged: stop it, run drec "
        + "node inspect --replay, and restore it."

    /// What to do, given what the others run where it is newer than this program.
    package static func advice(_ newer: ProgramVersion?) -> String {
        guard let newer else { return advice }
        return "The others run drec \(newer.version), whose rules this program does not know: "
            + "install that version, and start this node again."
    }

    let height: Height
    let reason: String

    var description: String {
        "this node refuses block \(height), which the authorities made final: \(reason)"
    }
}

extension ReplicaError {
    /// Why a block is refused, after a colon.
    var reasonOfRefusal: String {
        switch self {
        case .differs: "executing it gives a different result here"
        case .invalidTransaction(let index, let refusal):
            "its transaction \(index) is refused here, \(refusal.code)"
        case .stateWithoutParameters, .stateWithoutAuthorities: "the state here is damaged"
        case .malformedBlock, .overBudget, .notFinal, .stopped: "\(self)"
        }
    }
}

/// Blocks whose transactions are not their own, as far as this node can tell, and who sent them.
///
/// A liar can send other transactions under a final header. One more than can be liars do not: then
/// it is this node that reads or judges them otherwise.
struct DoubtedBlocks: Sendable {
    private var hash: Digest?
    private var senders: Set<Int> = []

    /// - Returns: whether an honest authority is among those who sent it.
    mutating func doubt(_ hash: Digest, from index: Int, among count: Int) -> Bool {
        if self.hash != hash {
            self.hash = hash
            senders = []
        }
        senders.insert(index)
        return senders.count > Quorum.faults(among: count)
    }
}
