package import Foundation
import GRDB
package import Ledger
import Merkle
package import Primitives
import SwiftProtobuf
import Wire

/// The chain within one transaction of the store: the final state as the rules read it.
package struct ChainAccess: StateReader {
    let db: Database
    let direct: DirectStatements
    /// Is told what blocks change in the state tree; nil where none are written.
    let follower: ProofTree?

    init(
        _ db: Database, followedBy follower: ProofTree? = nil,
        for use: DirectStatements.Use = .work
    ) {
        self.db = db
        self.follower = follower
        direct = DirectStatements(db, for: use)
    }

    // MARK: State

    package func value(for key: StateKey) throws -> Data? {
        let statement = try direct(.stateValue)
        return try key.withBytes { key in
            statement.lend(1, key)
            return try statement.first { $0.data(0) }
        }
    }

    package func last(atOrBefore key: StateKey, downTo lowest: StateKey) throws -> StateLeaf? {
        try leaf(.lastLeaf, lowest, key)
    }

    /// Gives the value of that leaf to `body`, where it lies.
    func withLast<Value>(
        atOrBefore key: StateKey, downTo lowest: StateKey,
        _ body: (UnsafeRawBufferPointer) -> Value
    ) throws -> Value? {
        try row(.lastLeaf, lowest, key) { body($0.bytes(1)) }
    }

    package func first(atOrAfter key: StateKey, upTo highest: StateKey) throws -> StateLeaf? {
        try leaf(.firstLeaf, key, highest)
    }

    private func leaf(
        _ sql: DirectSQL, _ low: StateKey, _ high: StateKey
    ) throws -> StateLeaf? {
        try row(sql, low, high) { try leaf($0) }
    }

    private func row<Value>(
        _ sql: DirectSQL, _ low: StateKey, _ high: StateKey, _ body: (DirectRow) throws -> Value
    ) throws -> Value? {
        let statement = try direct(sql)
        return try low.withBytes { low in
            try high.withBytes { high in
                statement.lend(1, low)
                statement.lend(2, high)
                return try statement.first(body)
            }
        }
    }

    private func leaf(_ row: DirectRow) throws -> StateLeaf {
        guard let key = StateKey(bytes: row.bytes(0)) else {
            throw StoreError.damaged("state key")
        }
        return StateLeaf(key: key, value: row.data(1))
    }

    /// Leaves of one kind in ascending order.
    package func leaves(
        from low: StateKey, upTo high: StateKey, limit: Int, descending: Bool = false
    ) throws -> [StateLeaf] {
        let statement = try direct(descending ? .leavesDown : .leavesUp)
        low.withBytes { statement.bind(1, $0) }
        high.withBytes { statement.bind(2, $0) }
        statement.bind(3, Int64(limit))
        var leaves: [StateLeaf] = []
        try statement.all { leaves.append(try leaf($0)) }
        return leaves
    }

    package func recordedWindow(
        of device: DeviceID, from start: Timestamp
    ) throws -> RecordedWindow? {
        let statement = try direct(.recordedRead)
        statement.bind(1, device.rawValue)
        statement.bind(2, start.rawValue)
        return try statement.first { row in
            RecordedWindow(
                end: Timestamp(row.number(0)), energy: WattHours(row.number(1)),
                entry: LogIndex(row.number(2)))
        }
    }

    // MARK: The state tree

    /// The bytes of a bucket of the state tree; empty when it has no leaf.
    package func bucket(_ place: Int) throws -> [UInt8] {
        let statement = try direct(.bucket)
        statement.bind(1, Int64(place))
        return try statement.first { Array($0.bytes(0)) } ?? []
    }

    /// Number of the state tree's buckets, those without leaves included.
    func bucketCount() throws -> Int {
        guard let bytes = try db.meta("buckets"), bytes.count == 8,
            let count = Int(exactly: UInt64(bigEndianBytes: bytes))
        else { throw StoreError.damaged("no number of buckets") }
        return count
    }

    func tree() throws -> StateTree {
        try StateTree(bucketCount: bucketCount()) { take in
            try direct(.bucketRoots).all { row in
                let root = row.bytes(1)
                guard root.count == Digest.byteCount else {
                    throw StoreError.damaged("bucket root")
                }
                try take(
                    StateTree.BucketRoot(
                        place: Int(row.integer(0)), root: Digest(loading: root),
                        count: Int(row.integer(2)) / StateBucket.entrySize))
            }
        }
    }

    package func latestAuthorities() throws -> AuthoritySet {
        let leaf = try last(
            atOrBefore: .authorities(Epoch(.max)), downTo: .authorities(Epoch(0)))
        guard let leaf else { throw StoreError.damaged("no authority set") }
        return AuthoritySet(
            epoch: Epoch(leaf.key.word0),
            value: try decode(ProtoAuthoritySetValue.self, leaf.value, leaf.key))
    }

    // MARK: The log

    func frontier() throws -> LogFrontier {
        guard let bytes = try db.meta("frontier"), bytes.count >= 8 else {
            throw StoreError.damaged("no log edge")
        }
        let size = UInt64(bigEndianBytes: bytes.prefix(8))
        var edge: [Digest] = []
        var rest = bytes.dropFirst(8)
        while rest.count >= Digest.byteCount {
            guard let hash = Digest(bytes: rest.prefix(Digest.byteCount)) else { break }
            edge.append(hash)
            rest = rest.dropFirst(Digest.byteCount)
        }
        guard let frontier = LogFrontier(size: size, edge: edge) else {
            throw StoreError.damaged("log edge")
        }
        return frontier
    }

    func head(frontier: LogFrontier, stateRoot: Digest) throws -> ChainHead {
        let row = try Row.fetchOne(
            db, sql: "SELECT hash, header FROM block ORDER BY height DESC LIMIT 1")
        guard let row else {
            if let base = try base() {
                return try head(base.hash, base.header, frontier, stateRoot)
            }
            guard let network = try db.meta("network"),
                let hash = Digest(bytes: network),
                let text = try db.meta("founded"),
                let founded = UInt64(String(decoding: text, as: UTF8.self))
            else { throw StoreError.damaged("no genesis") }
            return ChainHead(
                height: Height(0), hash: hash, timeMilliseconds: founded * 1_000,
                epoch: Epoch(0), view: View(0), frontier: frontier, stateRoot: stateRoot)
        }
        let hashBytes: Data = row[0]
        let headerBytes: Data = row[1]
        guard let hash = Digest(bytes: hashBytes),
            let header = try? ProtoHeader(serializedBytes: headerBytes)
        else { throw StoreError.damaged("head") }
        return try head(hash, header, frontier, stateRoot)
    }

    private func head(
        _ hash: Digest, _ header: ProtoHeader, _ frontier: LogFrontier, _ stateRoot: Digest
    ) throws -> ChainHead {
        guard header.stateRoot.elementsEqual(stateRoot.bytes),
            header.logRoot.elementsEqual(frontier.root.bytes)
        else { throw StoreError.damaged("roots differ from the head's") }
        return ChainHead(
            height: Height(header.height), hash: hash,
            timeMilliseconds: header.timeMilliseconds, epoch: Epoch(header.epoch),
            view: View(header.view), frontier: frontier, stateRoot: stateRoot)
    }
}

/// SQLite's integers are signed: all of ours are kept as their bit patterns, and only those below
/// 2⁶³ are ever compared in SQL (times, energies of a read, serials).
func unsigned(_ value: Int64) -> UInt64 { UInt64(bitPattern: value) }

extension Numbered {
    var sql: Int64 { Int64(bitPattern: rawValue) }
}

extension ChainAccess: LogNodeReader {
    /// A node of the log, from the tile that holds it.
    package func node(level: Int, index: UInt64) throws -> Digest {
        let tileLevel = level / 8
        let width = 1 << (level % 8)
        let first = index << UInt64(level % 8)
        let tile = try storedTile(level: tileLevel, index: first / 256)
        let offset = Int(first % 256)
        guard tile.count >= (offset + width) * Digest.byteCount else {
            throw StoreError.damaged("log tile")
        }
        return try tile.withUnsafeBytes { bytes in
            var hashes: [Digest] = (0..<width).map { position in
                Digest(
                    loading: UnsafeRawBufferPointer(
                        rebasing: bytes[((offset + position) * Digest.byteCount)...]))
            }
            while hashes.count > 1 {
                hashes = stride(from: 0, to: hashes.count, by: 2).map {
                    LogHash.node(hashes[$0], hashes[$0 + 1])
                }
            }
            guard let root = hashes.first else { throw StoreError.damaged("log tile") }
            return root
        }
    }
}
