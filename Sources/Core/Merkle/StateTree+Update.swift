import Primitives

extension StateTree {
    /// Computes a batch of changes as a new overlay; neither the tree nor the store changes.
    ///
    /// The batch's keys are sorted, each touched bucket is rebuilt from its sorted leaves, then the
    /// parents of what changed, level by level: deletes need no case of their own, and the root is
    /// independent of order and batching. As many buckets are split as the new leaves ask for.
    ///
    /// - Parameters:
    ///   - changes: in any order. Removing an absent key, or setting a value it has, changes
    ///     nothing.
    ///   - overlay: the batches before this one; nil for none.
    ///   - bucket: reads the bytes of a bucket as last committed; asked at most once for each, and
    ///     only for buckets that have leaves.
    /// - Throws: ``MerkleError/duplicateKey(_:)``, ``MerkleError/staleOverlay``,
    ///   ``MerkleError/damagedBucket(_:)``, or what `bucket` throws.
    package func update(
        _ changes: [StateChange], over overlay: StateTreeOverlay? = nil,
        bucket: (Int) throws -> [UInt8]
    ) throws -> StateTreeOverlay {
        let sorted = try StateChange.sorted(changes)
        return try withoutActuallyEscaping(bucket) { bucket in
            let view = try StateTreeView(self, overlay, stored: bucket)
            var (buckets, growth) = try changedBuckets(sorted, in: view)
            let leafCount = view.leafCount + growth
            let count = StateTree.bucketCount(leafCount: leafCount, atLeast: view.bucketCount)
            if count > view.bucketCount { buckets = try split(buckets, upTo: count, in: view) }
            let levels = changedLevels(over: buckets, count, in: view)
            let layer = StateTreeOverlay.Layer(
                generation: view.generation + 1, parentRoot: view.root,
                parentBucketCount: view.bucketCount,
                root: levels[0].nodes.first?.hash ?? view.root, bucketCount: count,
                leafCount: leafCount, levels: levels, buckets: buckets)
            return StateTreeOverlay(over: view.layers, newest: layer)
        }
    }

    /// The buckets that sorted changes of distinct keys touch, rebuilt, ascending by place, and by
    /// how many the leaves become more.
    private func changedBuckets(
        _ changes: [StateChange], in view: StateTreeView
    ) throws -> (buckets: [StateBucket], growth: Int) {
        // On the lower of two levels are the buckets that were split, which have the first keys.
        var lower: [StateBucket] = []
        var upper: [StateBucket] = []
        var growth = 0
        var start = 0
        while start < changes.count {
            let place = changes[start].key.bucket(of: view.bucketCount)
            let level = place.level
            var end = start + 1
            while end < changes.count, changes[end].key.place(level: level) == place { end += 1 }
            let old = try view.bucket(place)
            if let bytes = StateChange.merge(changes[start..<end], into: old) {
                let bucket = StateBucket(
                    place: place, bytes: bytes,
                    root: StateEntries(trusted: bytes).root(depth: level))
                if level > view.bucketCount.level {
                    lower.append(bucket)
                } else {
                    upper.append(bucket)
                }
                growth += (bytes.count - old.count) / StateBucket.entrySize
            }
            start = end
        }
        return (upper + lower, growth)
    }

    /// Splits the next buckets, one after the other, until there are so many.
    ///
    /// - Parameter changed: the batch's own, ascending by place.
    /// - Returns: these and those that came of others; empty where one has given way.
    private func split(
        _ changed: [StateBucket], upTo count: Int, in view: StateTreeView
    ) throws -> [StateBucket] {
        let first = view.bucketCount
        var result: [StateBucket] = []
        var new: [StateBucket] = []
        for place in first..<count {
            let (left, right): (StateBucket, StateBucket)
            if place < 2 * first {
                let index = changed.partitionPoint { $0.place < place }
                let isChanged = index < changed.count && changed[index].place == place
                let bytes = try isChanged ? changed[index].bytes : view.bucket(place)
                (left, right) = try StateBucket.split(bytes, place: place)
                guard isChanged || StateNode(left.node, right.node) == view[place] else {
                    throw MerkleError.damagedBucket(place)
                }
                result.append(StateBucket(place: place, bytes: [], root: StateHash.empty))
            } else {
                // One of those that came of a split just now.
                (left, right) = try StateBucket.split(new[place - 2 * first].bytes, place: place)
            }
            new += [left, right]
        }
        result += changed.drop { $0.place < count }
        result += new.drop { $0.place < count }
        return result
    }

    /// The nodes above changed buckets, by level from the root down to the buckets themselves.
    ///
    /// - Parameter count: of the buckets; those before it have given way and are inner nodes.
    private func changedLevels(
        over buckets: [StateBucket], _ count: Int, in view: StateTreeView
    ) -> [StateTreeOverlay.ChangedNodes] {
        var rest = buckets.drop { $0.place < count }
        var levels: [StateTreeOverlay.ChangedNodes] = []
        var below = StateTreeOverlay.ChangedNodes()
        for level in (0...(2 * count - 1).level).reversed() {
            var changed = StateTreeOverlay.ChangedNodes()
            var index = 0
            while index < below.places.count {
                let place = below.places[index]
                let node = below.nodes[index]
                index += 1
                let parent: StateNode
                if place & 1 == 1 {
                    parent = StateNode(view[place - 1], node)
                } else if index < below.places.count, below.places[index] == place + 1 {
                    parent = StateNode(node, below.nodes[index])
                    index += 1
                } else {
                    parent = StateNode(node, view[place + 1])
                }
                changed.append(place >> 1, parent)
            }
            // Buckets of this level come after all its inner nodes.
            let start = rest.partitionPoint { $0.place.level < level }
            for bucket in rest[start...] { changed.append(bucket.place, bucket.node) }
            rest = rest[..<start]
            levels.append(changed)
            below = changed
        }
        return levels.reversed()
    }
}
