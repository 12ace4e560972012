import Primitives

/// A whole tree made at once, from its leaves in the order of their paths.
extension StateBucket {
    /// The buckets of these leaves, in the order of their keys.
    ///
    /// - Parameters:
    ///   - leaves: ascending by key, each key once; those of one bucket are all here.
    ///   - count: the tree's number of buckets.
    /// - Throws: ``MerkleError/damagedBucket(_:)``, ``MerkleError/duplicateKey(_:)``.
    package static func founding(
        _ leaves: [StateChange], among count: Int, _ body: (StateBucket) throws -> Void
    ) throws {
        var start = 0
        while start < leaves.count {
            let place = leaves[start].key.bucket(of: count)
            var bytes: [UInt8] = []
            var end = start
            while end < leaves.count, leaves[end].key.bucket(of: count) == place {
                if end > start, leaves[end].key == leaves[end - 1].key {
                    throw MerkleError.duplicateKey(leaves[end].key)
                }
                guard let valueHash = leaves[end].valueHash else {
                    throw MerkleError.damagedBucket(place)
                }
                leaves[end].key.append(to: &bytes)
                valueHash.append(to: &bytes)
                StateHash.leaf(key: leaves[end].key, valueHash: valueHash).append(to: &bytes)
                end += 1
            }
            try body(try StateBucket(place: place, bytes: bytes))
            start = end
        }
    }
}
