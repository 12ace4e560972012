package import Primitives

/// A state tree as it will be after blocks that are not final yet: a chain of layers, one for each
/// batch of changes, over a ``StateTree``.
///
/// A value that is cheap to copy and to drop. Layers are shared between overlays that branch, and a
/// layer is left behind as soon as the tree has caught up with it, so a chain does not grow.
package struct StateTreeOverlay: Sendable {
    /// One batch of changes.
    struct Layer: Sendable {
        /// Which batch it is since the tree was made; one more than its parent's.
        let generation: Int
        /// The root that it was computed on, which determines the whole state below it.
        let parentRoot: Digest
        let parentBucketCount: Int
        let root: Digest
        let bucketCount: Int
        let leafCount: Int
        /// Changed nodes of the upper tree, by level from the root to the buckets.
        let levels: [ChangedNodes]
        /// Changed buckets, ascending by place.
        let buckets: [StateBucket]
    }

    /// Changed nodes of one level, ascending by place.
    struct ChangedNodes: Sendable {
        var places: [Int] = []
        var nodes: [StateNode] = []

        mutating func append(_ place: Int, _ node: StateNode) {
            places.append(place)
            nodes.append(node)
        }

        func node(at place: Int) -> StateNode? {
            let index = places.partitionPoint { $0 < place }
            return index < places.count && places[index] == place ? nodes[index] : nil
        }
    }

    /// Oldest first, never empty.
    let layers: [Layer]

    /// The newest batch.
    let newest: Layer

    init(over parents: ArraySlice<Layer>, newest: Layer) {
        self.layers = parents + [newest]
        self.newest = newest
    }

    /// The root of the state tree with all batches applied.
    package var root: Digest { newest.root }

    /// The root below the newest batch.
    package var parentRoot: Digest { newest.parentRoot }

    /// Number of leaves with all batches applied.
    package var leafCount: Int { newest.leafCount }

    /// The tree's buckets with all batches applied.
    package var bucketCount: Int { newest.bucketCount }

    /// Whether the newest batch has split buckets.
    package var hasGrown: Bool { newest.bucketCount > newest.parentBucketCount }

    /// What the newest batch changes in the store, ascending by place; an empty bucket is deleted.
    package var changedBuckets: [StateBucket] { newest.buckets }
}

extension StateTreeOverlay.Layer {
    func bucket(at place: Int) -> StateBucket? {
        let index = buckets.partitionPoint { $0.place < place }
        return index < buckets.count && buckets[index].place == place ? buckets[index] : nil
    }

    func node(at place: Int) -> StateNode? {
        let level = place.level
        return level < levels.count ? levels[level].node(at: place) : nil
    }
}
