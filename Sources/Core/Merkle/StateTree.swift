package import Primitives

/// The state tree: the upper levels in memory, the leaves in buckets that a store keeps.
///
/// Its nodes are numbered as in a heap: 1 is the root, `2 i` and `2 i + 1` are below `i`. With n
/// buckets, the nodes from n to 2 n − 1 are these, and all before them are inner ones. So a tree
/// grows bucket by bucket: bucket n is split into 2 n and 2 n + 1, and no other one moves.
///
/// The tree itself changes only by ``commit(_:)``; batches that are not final yet are
/// ``StateTreeOverlay``s. Memory is 64 bytes and a quarter for each bucket: 80.3 MB for 10 million
/// leaves. A copy shares that until either side commits, so a long-lived copy doubles it.
package struct StateTree: Sendable {
    /// 1 GiB of hashes: 134 million leaves at the load limit.
    package static let maximumBucketCount = 1 << 24
    /// From this number of buckets on they are fuller.
    private static let manyBuckets = 1 << 20

    /// One stored bucket without its bytes.
    package struct BucketRoot: Hashable, Sendable {
        /// Its number among the tree's nodes.
        package let place: Int
        package let root: Digest
        /// Number of leaves, at least 1.
        package let count: Int

        package init(place: Int, root: Digest, count: Int) {
            self.place = place
            self.root = root
            self.count = count
        }
    }

    package private(set) var bucketCount: Int
    /// Number of leaves.
    package private(set) var leafCount: Int
    /// Number of batches taken in since this value was made; orders overlays, and is not stored.
    private(set) var generation = 0
    /// By node; zero where there is no leaf.
    private var hashes: [Digest]
    /// One bit for each hash: whether there is exactly one leaf below.
    private var singles: [UInt64]

    /// A tree without leaves.
    ///
    /// - Throws: ``MerkleError/bucketsOutsideLimit(_:)``.
    package init(bucketCount: Int = 1) throws {
        try self.init(bucketCount: bucketCount, bucketRoots: EmptyCollection())
    }

    /// Rebuilds the upper levels from the stored buckets, ascending by place; a bucket that is not
    /// among them has no leaf.
    ///
    /// - Throws: ``MerkleError/bucketsOutsideLimit(_:)``, ``MerkleError/damagedBucket(_:)``, or
    ///   what the sequence's own conversion throws.
    package init(bucketCount: Int, bucketRoots: some Sequence<BucketRoot>) throws {
        try self.init(bucketCount: bucketCount) { take in
            for bucket in bucketRoots { try take(bucket) }
        }
    }

    /// The same, one bucket after the other: millions of them are never in memory twice.
    package init(
        bucketCount: Int, buckets: ((BucketRoot) throws -> Void) throws -> Void
    ) throws {
        guard (1...StateTree.maximumBucketCount).contains(bucketCount) else {
            throw MerkleError.bucketsOutsideLimit(bucketCount)
        }
        self.bucketCount = bucketCount
        leafCount = 0
        hashes = []
        singles = []
        makeRoom(for: bucketCount)
        var previous = bucketCount - 1
        try buckets { bucket in
            guard bucket.place > previous, bucket.place < 2 * bucketCount, bucket.count > 0,
                bucket.root != StateHash.empty
            else { throw MerkleError.damagedBucket(bucket.place) }
            previous = bucket.place
            leafCount += bucket.count
            self[bucket.place] = StateNode(hash: bucket.root, isSingle: bucket.count == 1)
        }
        for place in (1..<bucketCount).reversed() {
            self[place] = StateNode(self[2 * place], self[2 * place + 1])
        }
    }

    /// The root hash; 32 zero bytes when there is no leaf.
    package var root: Digest { hashes[1] }

    /// How many buckets a tree should have.
    ///
    /// A change to one leaf hashes its whole bucket again: small buckets are fast, and cost memory
    /// and time at the start, which count for more where there are millions of them.
    ///
    /// - Parameter known: as many as it has; it never has fewer.
    package static func bucketCount(leafCount: Int, atLeast known: Int = 1) -> Int {
        var count = max(known, min(manyBuckets, (leafCount + 3) / 4))
        if count >= manyBuckets { count = max(count, (leafCount + 7) / 8) }
        return min(count, maximumBucketCount)
    }

    /// Takes the oldest overlay's changes into memory. The store writes the overlay's
    /// ``StateTreeOverlay/changedBuckets`` in the same transaction. A batch without changes takes
    /// its turn like any other.
    ///
    /// - Throws: ``MerkleError/staleOverlay`` unless it is the tree's own next batch.
    package mutating func commit(_ overlay: StateTreeOverlay) throws {
        let batch = overlay.newest
        guard batch.generation == generation + 1, batch.parentRoot == root,
            batch.parentBucketCount == bucketCount
        else { throw MerkleError.staleOverlay }
        take(batch.levels, bucketCount: batch.bucketCount, leafCount: batch.leafCount)
    }

    /// Takes in what another copy of the tree has taken in.
    ///
    /// - Returns: false, and nothing has changed, unless it is the next step of this very state.
    package mutating func follow(_ step: StateTreeStep) -> Bool {
        guard step.parentBucketCount == bucketCount, step.parentRoot == root else { return false }
        take(step.levels, bucketCount: step.bucketCount, leafCount: step.leafCount)
        return true
    }

    /// One batch's changed nodes, by level from the root.
    private mutating func take(
        _ levels: [StateTreeOverlay.ChangedNodes], bucketCount: Int, leafCount: Int
    ) {
        makeRoom(for: bucketCount)
        for changed in levels {
            for (place, node) in zip(changed.places, changed.nodes) { self[place] = node }
        }
        self.bucketCount = bucketCount
        self.leafCount = leafCount
        generation += 1
    }

    /// New nodes come after all others, which keep their places.
    private mutating func makeRoom(for bucketCount: Int) {
        let count = 2 * bucketCount
        guard hashes.count < count else { return }
        if hashes.capacity < count {
            // Room for a whole level more, which takes no memory before it is used.
            let whole = 4 << bucketCount.level
            hashes.reserveCapacity(whole)
            singles.reserveCapacity((whole + 63) / 64)
        }
        hashes.append(contentsOf: repeatElement(StateHash.empty, count: count - hashes.count))
        let words = (count + 63) / 64
        singles.append(contentsOf: repeatElement(0, count: words - singles.count))
    }

    /// A node of the upper tree, without any overlay.
    private(set) subscript(place: Int) -> StateNode {
        get {
            StateNode(
                hash: hashes[place], isSingle: singles[place >> 6] >> UInt64(place & 63) & 1 == 1)
        }
        set {
            hashes[place] = newValue.hash
            let mask: UInt64 = 1 << UInt64(place & 63)
            if newValue.isSingle {
                singles[place >> 6] |= mask
            } else {
                singles[place >> 6] &= ~mask
            }
        }
    }
}

extension Int {
    /// How far the node of this number is below the root.
    var level: Int { Int.bitWidth - 1 - leadingZeroBitCount }
}

extension Digest {
    /// The node that is so far below the root on the way to this key.
    func place(level: Int) -> Int { 1 << level + prefix(level) }

    /// The bucket of this key in a tree of so many.
    func bucket(of count: Int) -> Int {
        let place = place(level: count.level)
        return place >= count ? place : self.place(level: count.level + 1)
    }
}
