package import Primitives

/// All leaves below one node of the state tree, as a store keeps them: their keys share the first
/// bits.
///
/// The bytes are entries of 96 bytes, `K ‖ VH ‖ leaf hash`, ascending by K. The leaf hash is kept
/// because a change to one leaf rebuilds the whole bucket: it saves half of the hashing.
package struct StateBucket: Hashable, Sendable {
    /// Bytes of one entry.
    package static let entrySize = 96

    /// Its number among the tree's nodes, see ``StateTree``.
    package let place: Int
    /// The entries; empty when the last leaf has gone, and the store then deletes the bucket.
    package let bytes: [UInt8]
    /// The root of the subtree.
    package let root: Digest

    /// Number of leaves.
    package var count: Int { bytes.count / StateBucket.entrySize }

    /// Stored bytes whose order, prefix and length are checked; leaf hashes are taken as they are.
    ///
    /// - Throws: ``MerkleError/damagedBucket(_:)``.
    package init(place: Int, bytes: [UInt8]) throws {
        let entries = try StateEntries(bytes, place: place)
        self.init(place: place, bytes: bytes, root: entries.root(depth: place.level))
    }

    /// Stored bytes with everything computed again, leaf hashes too: for audits.
    ///
    /// - Throws: ``MerkleError/damagedBucket(_:)``.
    package init(auditing bytes: [UInt8], place: Int) throws {
        let entries = try StateEntries(bytes, place: place)
        for position in 0..<entries.count {
            let hash = StateHash.leaf(
                key: entries.key(position), valueHash: entries.valueHash(position))
            guard hash == entries.leafHash(position) else {
                throw MerkleError.damagedBucket(place)
            }
        }
        self.init(place: place, bytes: bytes, root: entries.root(depth: place.level))
    }

    /// Entries known to be right.
    init(place: Int, bytes: [UInt8], root: Digest) {
        self.place = place
        self.bytes = bytes
        self.root = root
    }

    /// The bucket in which a key is.
    ///
    /// - Parameter count: the tree's number of buckets.
    package static func place(of key: Digest, among count: Int) -> Int { key.bucket(of: count) }

    /// What stored bytes say a key's value is, as its hash; nil where they do not have the key.
    package static func valueHash(of key: Digest, in bytes: [UInt8]) -> Digest? {
        let entries = StateEntries(trusted: bytes)
        return (0..<entries.count).first { entries.key($0) == key }.map { entries.valueHash($0) }
    }

    var node: StateNode { StateNode(hash: root, isSingle: count == 1) }

    /// The two buckets, `2 * place` and `2 * place + 1`, that come of one. Either may be empty.
    ///
    /// - Throws: ``MerkleError/damagedBucket(_:)``.
    static func split(
        _ bytes: [UInt8], place: Int
    ) throws -> (left: StateBucket, right: StateBucket) {
        let entries = try StateEntries(bytes, place: place)
        let level = place.level
        let middle = entries.split(0..<entries.count, depth: level)
        let offset = middle * StateBucket.entrySize
        return (
            StateBucket(
                place: 2 * place, bytes: [UInt8](bytes[..<offset]),
                root: entries.root(0..<middle, depth: level + 1)),
            StateBucket(
                place: 2 * place + 1, bytes: [UInt8](bytes[offset...]),
                root: entries.root(middle..<entries.count, depth: level + 1))
        )
    }
}
