import Merkle
import Primitives
import Testing

@Suite("Overlays of the state tree")
struct StateTreeOverlayTests {
    @Test("Stacked overlays equal batches committed one by one", arguments: [1, 13, 256])
    func stacked(count: Int) throws {
        var random = SplitMix(seed: 40 + UInt64(count))
        var stored = try StoredTree(bucketCount: count)
        var naive = NaiveStateTree()
        var pending: [(overlay: StateTreeOverlay, naive: NaiveStateTree)] = []
        for _ in 0..<30 {
            let known = naive.values.keys.sorted()
            let changes = random.changes(Int(random.next() % 20), known: known)
            let overlay = try stored.update(changes, over: pending.last?.overlay)
            naive.apply(changes)
            #expect(overlay.root == naive.root && overlay.leafCount == naive.values.count)
            pending.append((overlay, naive))
            for (overlay, naive) in pending {
                let key = naive.values.keys.min() ?? .zero
                let proof = try stored.proof(of: key, over: overlay)
                #expect(proof.verify(key: key, valueHash: naive.values[key], root: naive.root))
            }
            while pending.count > Int(random.next() % 5) {
                let (overlay, naive) = pending.removeFirst()
                try stored.commit(overlay)
                #expect(stored.tree.root == naive.root)
            }
        }
    }

    @Test("Branches over one parent do not disturb each other, and dropping one leaves no trace")
    func branches() throws {
        var random = SplitMix(seed: 41)
        var stored = try StoredTree(bucketCount: 16)
        try stored.commit(random.changes(100, known: []))
        let root = stored.tree.root
        let parent = try stored.update(random.changes(20, known: []))
        let one = random.changes(20, known: [])
        let two = random.changes(20, known: [])
        let left = try stored.update(one, over: parent)
        let right = try stored.update(two, over: parent)
        #expect(left.root != right.root && left.parentRoot == parent.root)
        #expect(try stored.update(one, over: parent).root == left.root)
        #expect(stored.tree.root == root)
        try stored.commit(parent)
        #expect(try stored.update(two).root == right.root)
        try stored.commit(right)
        #expect(throws: MerkleError.staleOverlay) { try stored.commit(left) }
        #expect(throws: MerkleError.staleOverlay) { try stored.update([], over: left) }
        #expect(throws: MerkleError.staleOverlay) { try stored.proof(of: .zero, over: left) }
        #expect(stored.tree.root == right.root)
    }

    @Test("An overlay is committed only in its turn")
    func order() throws {
        var random = SplitMix(seed: 42)
        var stored = try StoredTree(bucketCount: 4)
        let first = try stored.update(random.changes(9, known: []))
        let second = try stored.update(random.changes(9, known: []), over: first)
        let third = try stored.update(random.changes(9, known: []), over: second)
        #expect(throws: MerkleError.staleOverlay) { try stored.commit(second) }
        try stored.commit(first)
        #expect(throws: MerkleError.staleOverlay) { try stored.commit(third) }
        try stored.commit(second)
        try stored.commit(third)
        #expect(stored.tree.root == third.root)
        #expect(throws: MerkleError.staleOverlay) { try stored.commit(first) }
    }

    @Test("A batch that undoes the one before leads back to the state")
    func undone() throws {
        var stored = try StoredTree(bucketCount: 4)
        var random = SplitMix(seed: 43)
        try stored.commit(random.changes(20, known: []))
        let (key, valueHash) = (random.digest(), random.digest())
        let there = try stored.update([StateChange(key: key, valueHash: valueHash)])
        let back = try stored.update([StateChange(key: key, valueHash: nil)], over: there)
        let again = try stored.update([StateChange(key: key, valueHash: valueHash)], over: back)
        #expect(back.root == stored.tree.root && again.root == there.root)
        for overlay in [there, back, again] {
            #expect(try stored.update([], over: again).root == again.root)
            try stored.commit(overlay)
            #expect(stored.tree.root == overlay.root)
            #expect(try stored.rebuilt().root == overlay.root)
        }
    }

    @Test("A batch without changes takes its turn, once")
    func emptyBatches() throws {
        var stored = try StoredTree(bucketCount: 4)
        let change = StateChange(key: .sha256([1]), valueHash: .sha256([2]))
        let idle = try stored.update([])
        let idleAgain = try stored.update([], over: idle)
        let busy = try stored.update([change], over: idleAgain)
        #expect(throws: MerkleError.staleOverlay) { try stored.commit(idleAgain) }
        try stored.commit(idle)
        #expect(throws: MerkleError.staleOverlay) { try stored.commit(idle) }
        #expect(throws: MerkleError.staleOverlay) { try stored.commit(busy) }
        try stored.commit(idleAgain)
        try stored.commit(busy)
        #expect(stored.tree.root == busy.root && stored.tree.leafCount == 1)
    }

    @Test("Trees with few leaves collapse and unfold above the buckets")
    func collapse() throws {
        var random = SplitMix(seed: 44)
        for count in [2, 50] {
            var stored = try StoredTree(bucketCount: count)
            var naive = NaiveStateTree()
            for _ in 0..<200 {
                let known = naive.values.keys.sorted()
                var changes = random.changes(1, known: known)
                if known.count > 3 {
                    changes = [StateChange(key: known[Int(random.next() % 4)], valueHash: nil)]
                }
                try stored.commit(changes)
                naive.apply(changes)
                #expect(stored.tree.root == naive.root)
                #expect(try stored.rebuilt().root == naive.root)
            }
        }
    }

    @Test("A tree that grows by its batches keeps every root and proof, on each branch")
    func growth() throws {
        var random = SplitMix(seed: 45)
        var stored = try StoredTree()
        var naive = NaiveStateTree()
        var pending: StateTreeOverlay?
        var most = 0
        for round in 0..<60 {
            // Many at once split what was split in the same batch.
            let size = round % 7 == 0 ? 300 : Int(random.next() % 30)
            let changes = random.changes(size, known: naive.values.keys.sorted())
            let other = random.changes(200, known: [])
            let branch = try stored.update(other, over: pending)
            let overlay = try stored.update(changes, over: pending)
            naive.apply(changes)
            most = max(most, naive.values.count)
            #expect(overlay.root == naive.root && overlay.leafCount == naive.values.count)
            #expect(overlay.bucketCount == StateTree.bucketCount(leafCount: most))
            if let pending { try stored.commit(pending) }
            pending = overlay
            let known = naive.values.keys.sorted()
            for key in (known + [random.digest()]).shuffled(using: &random).prefix(9) {
                let proof = try stored.proof(of: key, over: overlay)
                #expect(proof.verify(key: key, valueHash: naive.values[key], root: naive.root))
            }
            let rebuilt = try stored.rebuilt()
            #expect(rebuilt.root == stored.tree.root && rebuilt.leafCount == stored.tree.leafCount)
            if round % 5 == 0 {
                try stored.commit(overlay)
                pending = nil
                #expect(throws: MerkleError.staleOverlay) { try stored.commit(branch) }
            }
        }
        #expect(stored.tree.bucketCount > 100)
    }

    @Test("A damaged bucket that would be split stops the batch, and changes nothing")
    func damagedGrowth() throws {
        var random = SplitMix(seed: 46)
        var stored = try StoredTree(bucketCount: 8)
        func leaf() -> StateChange {
            StateChange(key: random.digest(), valueHash: random.digest())
        }
        try stored.commit((0..<32).map { _ in leaf() })
        #expect(stored.tree.bucketCount == 8)
        // A leaf of another bucket than the one whose turn it is.
        var change = leaf()
        while change.key.bit(0) == false { change = leaf() }
        let (tree, first) = (stored.tree, try stored.read(8))
        let foreign = try stored.read(9)
        var changed = first
        changed[70] ^= 1
        for bytes in [foreign, Array(first.dropLast(96)), changed] {
            #expect(throws: MerkleError.damagedBucket(8)) {
                try tree.update([change]) { $0 == 8 ? bytes : try stored.read($0) }
            }
        }
        try stored.commit([change])
        #expect(stored.tree.bucketCount == 9 && stored.buckets[8] == nil)
        #expect(try stored.rebuilt().root == stored.tree.root)
    }
}
