import Foundation
import Ledger
import Merkle
import Primitives
import Replica
import Wire

/// The end of a run: states are looked at as wholes, and the chain is replayed from genesis.
extension Simulation {
    func finishAudit() throws {
        auditor.settleAccounts()
        checkBounds()
        if scenario.defect == .damagedState { nodes[defective].disk.damage() }
        for index in nodes.indices where isHonest(index) {
            auditor.examine(
                nodes[index].disk.state.leaves.map { leaf in
                    Auditor.Leaf(key: leaf.key.bytes, path: leaf.key.path, value: leaf.value)
                }, ungrouped: nodes[index].disk.state.ungrouped.map { ($0.key.bytes, $0.value) },
                of: index)
            try examineOperations(index)
        }
        try replay()
        try verifyHeaders()
    }

    /// S25 to S27.
    private func examineOperations(_ index: Int) throws {
        guard auditor.height(of: index) == auditor.greatestHeight else { return }
        var leaves: [StateLeaf] = nodes[index].disk.state.leaves
        scenario.defect?.change(&leaves)
        try auditor.examineOperations(leaves.map { ($0.key.bytes, $0.value) }, of: index)
    }

    /// S7: a replay from genesis equals the live state.
    private func replay() throws {
        let live = nodes.filter { isHonest($0.index) }
            .max { $0.disk.blocks.count < $1.disk.blocks.count }
        guard let live else { return }
        do {
            let state = try replayed(live.disk.blocks)
            if state.leaves != live.disk.state.leaves {
                auditor.report("S7", "a replay gives another state than node \(live.index) has")
            }
        } catch {
            auditor.report("S7", "the chain of node \(live.index) cannot be replayed: \(error)")
        }
    }

    private func replayed(_ blocks: [FinalBlock]) throws -> MemoryState {
        let start = world.start
        var state = start.state
        var buckets = start.buckets
        let roots = try buckets.keys.sorted().map { place in
            let bucket = try StateBucket(place: place, bytes: buckets[place] ?? [])
            return StateTree.BucketRoot(place: place, root: bucket.root, count: bucket.count)
        }
        var chain = ChainReplica(
            network: world.network, head: start.head, authorities: start.authorities,
            tree: try StateTree(bucketCount: start.bucketCount, bucketRoots: roots),
            succession: succession)
        for block in blocks {
            let (header, transactions) = try chain.decode(block.bytes)
            let read: (Int) throws -> [UInt8] = { [buckets] in buckets[$0] ?? [] }
            let tip = chain.tip(
                on: ChainReplica.FinalState(leaves: GroupedState(over: state), bucket: read))
            let result = try chain.execute(
                header: header, transactions: transactions, on: tip, bucket: read
            ).finalised(by: block.finalization)
            state.write(result.changes)
            for applied in result.transactions {
                state.record(applied)
            }
            for bucket in result.tree.changedBuckets { buckets[bucket.place] = bucket.bytes }
            try chain.advance(to: result)
        }
        return state
    }
}
