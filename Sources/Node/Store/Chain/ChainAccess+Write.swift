import Foundation
import GRDB
package import Ledger
import Merkle
import Primitives
import Wire

extension ChainAccess {
    /// Writes a final block with everything that follows from it.
    package func write(_ block: FinalBlock) throws {
        let size = UInt64(block.transactions.count)
        let row = try direct(.insertBlock)
        row.bind(1, block.header.height)
        block.hash.withBytes { row.bind(2, $0) }
        row.bind(3, block.headerBytes)
        row.bind(4, block.finalization.canonicalBytes)
        row.bind(5, block.header.logSize - size)
        try row.run()
        let insert = try direct(.insertEntry)
        for applied in block.transactions {
            insert.bind(1, applied.index.rawValue)
            applied.transaction.id.withBytes { insert.bind(2, $0) }
            insert.bind(3, applied.transaction.id.head)
            insert.bind(4, block.header.height)
            let offset = applied.transaction.readsOffset
            try applied.transaction.bytes.withUnsafeBytes { bytes in
                insert.lend(5, UnsafeRawBufferPointer(rebasing: bytes[..<offset]))
                insert.lend(7, UnsafeRawBufferPointer(rebasing: bytes[offset...]))
                try applied.receiptBytes.withUnsafeBytes { receipt in
                    insert.lend(6, receipt)
                    try insert.run()
                }
            }
        }
        try appendLog(block)
        try writeTransition(block)
        // Before the state itself: totals compare a series with what it was.
        var accountTotals = TotalsIndex(self)
        try accountTotals.begin(block)
        try updateReadModels(block, &accountTotals)
        try write(block.changes)
        try accountTotals.finish(block)
        try recordSources(of: block)
        try indexRetirements(in: block.changes)
        try indexDoubles(of: block)
        try indexSuspendedRuns(of: block)
        try write(block.tree.changedBuckets)
        if block.tree.hasGrown { try writeBucketCount(block.tree.bucketCount) }
        follower?.append(block.tree)
    }

    func write(_ changes: [(key: StateKey, value: Data?)]) throws {
        state.invalidate()
        latestRevisions.invalidate()
        for (key, value) in changes {
            let set: DirectStatement = try direct(key.isGroup ? .setGroup : .setLeaf)
            let remove: DirectStatement = try direct(key.isGroup ? .removeGroup : .removeLeaf)
            try key.withBytes { key in
                guard let value else {
                    remove.lend(1, key)
                    return try remove.run()
                }
                set.lend(1, key)
                try value.withUnsafeBytes { value in
                    set.lend(2, value)
                    try set.run()
                }
            }
        }
    }

    func write(_ buckets: [StateBucket]) throws {
        let set = try direct(.setBucket)
        let remove = try direct(.removeBucket)
        for bucket in buckets {
            guard !bucket.bytes.isEmpty else {
                remove.bind(1, Int64(bucket.place))
                try remove.run()
                continue
            }
            set.bind(1, Int64(bucket.place))
            bucket.root.withBytes { set.bind(2, $0) }
            try bucket.bytes.withUnsafeBytes { bytes in
                set.lend(3, bytes)
                try set.run()
            }
        }
    }

    func writeBucketCount(_ count: Int) throws {
        var bytes: [UInt8] = []
        bytes.append(bigEndian: UInt64(count))
        try db.setMeta("buckets", Data(bytes))
    }

    /// Runs a statement that returns no rows.
    func run(_ sql: String, _ arguments: StatementArguments) throws {
        let statement = try db.cachedStatement(sql: sql)
        statement.setUncheckedArguments(arguments)
        try statement.execute()
    }

    // MARK: The log

    /// Appends the nodes that the block completes to their tiles, and keeps the log's edge.
    private func appendLog(_ block: FinalBlock) throws {
        let size = try frontier().size
        guard size + UInt64(block.transactions.count) == block.frontier.size else {
            throw StoreError.damaged("log edge")
        }
        var tiles: [TileKey: Data] = [:]
        for node in block.logNodes {
            let key = TileKey(
                level: node.tileLevel, index: node.index / UInt64(LogTile.fullWidth))
            if tiles[key] == nil {
                tiles[key] = try storedTile(level: key.level, index: key.index)
            }
            node.hash.withBytes { tiles[key]?.append(contentsOf: $0) }
        }
        for key in tiles.keys.sorted() {
            guard let hashes = tiles[key] else { continue }
            let set = try direct(.setTile)
            set.bind(1, Int64(key.level))
            set.bind(2, key.index)
            set.bind(3, hashes)
            try set.run()
        }
        try writeFrontier(block.frontier)
    }

    func writeFrontier(_ frontier: LogFrontier) throws {
        var bytes: [UInt8] = []
        bytes.append(bigEndian: frontier.size)
        for hash in frontier.edge { hash.append(to: &bytes) }
        try db.setMeta("frontier", Data(bytes))
    }

    /// The hashes of a tile as far as it goes; none where it has not begun.
    func storedTile(level: Int, index: UInt64) throws -> Data {
        let statement = try direct(.tile)
        statement.bind(1, Int64(level))
        statement.bind(2, index)
        return try statement.first { $0.data(0) } ?? Data()
    }

    private struct TileKey: Hashable, Comparable {
        let level: Int
        let index: UInt64

        static func < (left: TileKey, right: TileKey) -> Bool {
            (left.level, left.index) < (right.level, right.index)
        }
    }
}

extension Digest {
    /// The first 8 bytes as an integer, for an index.
    var head: Int64 { Int64(bitPattern: word0) }
}
