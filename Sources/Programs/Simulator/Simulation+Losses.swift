import Consensus
import Ledger
import Primitives
import Replica

/// Votes, disks and keys that are lost or in wrong hands, and what operators do about it.
extension Simulation {
    /// A second process starts with a copy of a member's files (S4).
    func startClone() throws {
        guard let clone = nodes.last, clone.isClone,
            let original = nodes.first(where: { $0.member == clone.member })
        else { return }
        clone.disk = original.disk.copy()
        auditor.copied(from: original.index, to: clone.index)
        try begin(clone.index)
    }

    /// Remembers the vote file, to put it back when it is old.
    func keepOldRecords() {
        guard let member = scenario.amnesiac else { return }
        nodes[member].oldRecords = nodes[member].disk.records
    }

    /// Puts the old vote file back, where its age shows it to be old; otherwise takes it away and
    /// says so, as an operator does (D5).
    func loseVotes() {
        guard let member = scenario.amnesiac else { return }
        let node = nodes[member]
        crash(member, restartAfter: 1_000)
        let head = node.disk.head
        let newest = node.oldRecords?.map(\.position).max()
        let isOld =
            head.height.rawValue > 0
            && newest.map { $0 < Position(epoch: head.epoch, view: head.view) } ?? true
        node.disk.restore(isOld ? node.oldRecords ?? [] : [])
        if !isOld { node.disk.memory = .lost }
        auditor.lostVotes(member)
        say("node \(member) lost its votes")
    }

    // MARK: Disks

    /// Members lose all their files in the middle of everything, and are restored from their keys
    /// in any order, with the operator's word (D5).
    func loseDisks() {
        guard !scenario.losesQuorum else { return }
        for member in numbers.shuffled(scenario.lostDisks) {
            wipe(member)
            auditor.lostVotes(member)
        }
    }

    private func wipe(_ index: Int) {
        say("node \(index) loses its disk")
        crash(index, restartAfter: 200 + numbers.below(6_000))
        nodes[index].disk = SimulatedDisk(world)
        nodes[index].disk.memory = .lost
        if damagedNode == index { damagedNode = nil }
        auditor.wiped(index)
        recordStep(ModelStep(.lose, node: index))
    }

    /// So many lose their disks that they could have made blocks final among themselves. The plain
    /// word does not help then. The other one does, once all have caught up with those who are
    /// left.
    func loseQuorum() throws {
        let lost = scenario.lostDisks
        let left = nodes.indices.filter { !lost.contains($0) && $0 != damagedNode }
        guard scenario.losesQuorum, !left.isEmpty else { return }
        // What nobody has any more nobody can bring back.
        try submit(workload.account())
        let isKept = {
            self.auditor.owed.isEmpty
                && left.contains { self.auditor.height(of: $0) == self.auditor.greatestHeight }
        }
        guard try run(for: patience, until: isKept) else {
            return auditor.report("L4", "no node that is left has all final blocks")
        }
        for member in lost { wipe(member) }
        // Votes that are on their way may still make a block final.
        try run(for: 1_000)
        let height = auditor.greatestHeight
        try submit(workload.account(), to: left[0])
        try run(for: 30_000)
        // Alone, a member has sent its votes to nobody, and its word is enough.
        if auditor.greatestHeight > height, scenario.members > 1 {
            auditor.report("S1", "a block became final though a quorum forgot its votes")
        }
        try expectEqualChains()
        auditor.gaveUpBlocks()
        for member in numbers.shuffled(lost) {
            nodes[member].word = ResumptionWord(givesUpLostBlocks: true)
            crash(member, restartAfter: 200 + numbers.below(3_000))
        }
        try run(for: 5_000)
        try expectProgress()
    }
}
