import Foundation
import Ledger
import Primitives

/// Proposals under shared control, while things break.
extension Simulation {
    private static let membersPace: UInt64 = 900

    /// Takes the next steps by what a running node shows, and comes again.
    func takeMembersTurn() throws {
        guard !isCalm || members.isDeciding else { return }
        schedule(at: now + Simulation.membersPace, -1, .membersTurn)
        guard let index = numbers.pick(honest) else { return }
        let next: [Data] = try members.nextTransactions(view(of: index), mayPropose: !isCalm)
        for bytes in next { try submit(bytes) }
    }

    /// L2: a proposal that all members approve is decided.
    func expectDecision() throws {
        let limit: UInt64 = now + patience * UInt64(scenario.members)
        while members.isDeciding, now < limit {
            // After a clock that was ahead, only new blocks bring the time at which voting opens.
            if !wrongClocks.isEmpty { try submit(workload.account()) }
            _ = try run(for: 4_000 + 8 * scenario.distanceMilliseconds) { !self.members.isDeciding }
        }
        if members.isDeciding { auditor.report("L2", "the members' proposal is not decided") }
    }

    /// S24, whenever a block is new.
    func examineProposals(_ index: Int) {
        guard scenario.hasSharedControl, auditor.height(of: index) == auditor.greatestHeight
        else { return }
        var leaves: [StateLeaf] = nodes[index].disk.state.leaves
        scenario.defect?.change(&leaves)
        auditor.examineYields(leaves.map { ($0.key.bytes, $0.value) }, of: index)
    }
}

extension Scenario {
    /// More changes could give one account a quorum, and the market needs the initiative's word.
    var hasSharedControl: Bool {
        sharesControl && members >= 4 && !sells && epochs.isEmpty && changes.count <= 1
    }

    /// Changes of the authorities have times of their own, which leave no room for a notice.
    var noticeSeconds: UInt64 { changes.isEmpty ? 2 : 0 }

    /// The account whose seat a founder or a newcomer holds, if founders have accounts.
    func account(ofMember member: Int) -> UInt64 {
        for plan in changes {
            if case .rotateVoteKey(let holder, to: member) = plan.kind {
                return account(ofMember: holder)
            }
        }
        return member < members ? UInt64(member) + 1 : 1
    }
}
