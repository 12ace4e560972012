package import Primitives

extension StateTree {
    /// Proves what a key's value is, or that the key is absent.
    ///
    /// - Parameters:
    ///   - key: any path.
    ///   - overlay: the batches on top of the tree; nil for none.
    ///   - bucket: reads the bytes of a bucket as last committed; asked at most once.
    /// - Throws: ``MerkleError/staleOverlay``, ``MerkleError/damagedBucket(_:)``, or what `bucket`
    ///   throws.
    package func proof(
        of key: Digest, over overlay: StateTreeOverlay? = nil, bucket: (Int) throws -> [UInt8]
    ) throws -> StateProof {
        try withoutActuallyEscaping(bucket) { bucket in
            let view = try StateTreeView(self, overlay, stored: bucket)
            var siblings: [Digest] = []
            var place = 1
            while place < view.bucketCount {
                let node = view[place]
                if node.isEmpty { return StateProof(terminal: nil, path: siblings) }
                if node.isSingle {
                    let leaf = try onlyLeaf(below: place, in: view)
                    return StateProof(terminal: leaf, path: siblings)
                }
                place = key.place(level: place.level + 1)
                siblings.append(view[place ^ 1].hash)
            }
            let entries = StateEntries(trusted: try view.bucket(place))
            return descend(to: key, in: entries, depth: place.level, siblings: siblings)
        }
    }

    /// The leaf of a subtree that has exactly one, which is somewhere in the buckets below.
    private func onlyLeaf(below node: Int, in view: StateTreeView) throws -> StateProof.Leaf {
        var place = node
        while place < view.bucketCount {
            place *= 2
            if view[place].isEmpty { place += 1 }
        }
        let entries = StateEntries(trusted: try view.bucket(place))
        guard entries.count == 1 else { throw MerkleError.damagedBucket(place) }
        return StateProof.Leaf(key: entries.key(0), valueHash: entries.valueHash(0))
    }

    /// The rest of the path, within a bucket.
    private func descend(
        to key: Digest, in entries: StateEntries, depth: Int, siblings upper: [Digest]
    ) -> StateProof {
        var siblings = upper
        var range = 0..<entries.count
        var level = depth
        while range.count > 1 {
            let middle = entries.split(range, depth: level)
            let left = range.lowerBound..<middle
            let right = middle..<range.upperBound
            let isRight = key.bit(level)
            level += 1
            siblings.append(entries.root(isRight ? left : right, depth: level))
            range = isRight ? right : left
        }
        guard let position = range.first else { return StateProof(terminal: nil, path: siblings) }
        let leaf = StateProof.Leaf(
            key: entries.key(position), valueHash: entries.valueHash(position))
        return StateProof(terminal: leaf, path: siblings)
    }
}
