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
    let state: GroupedState
    let latestRevisions: LatestRevisions
    /// Is told what blocks change in the state tree; nil where none are written.
    let follower: ProofTree?

    init(
        _ db: Database, followedBy follower: ProofTree? = nil,
        for use: DirectStatements.Use = .work
    ) {
        self.db = db
        self.follower = follower
        direct = DirectStatements(db, for: use)
        state = GroupedState(over: StoredLeaves(direct: direct))
        latestRevisions = LatestRevisions(StoredLeaves(direct: direct))
    }

    // MARK: State

    var stored: StoredLeaves { StoredLeaves(direct: direct) }

    package func value(for key: StateKey) throws -> Data? { try state.value(for: key) }

    package func last(atOrBefore key: StateKey, downTo lowest: StateKey) throws -> StateLeaf? {
        if lowest == StateKey(.device, key.word0) {
            let latest: StateLeaf? = try latestRevisions.leaf(of: key.word0)
            guard let latest, latest.key > key else { return latest }
        }
        return try state.last(atOrBefore: key, downTo: lowest)
    }

    package func monthTotals(of device: DeviceID, in year: Int) throws -> MonthTotals {
        try state.monthTotals(of: device, in: year)
    }

    package func first(atOrAfter key: StateKey, upTo highest: StateKey) throws -> StateLeaf? {
        try state.first(atOrAfter: key, upTo: highest)
    }

    /// Leaves of one kind in ascending order. Grouped values are found only within one device.
    package func leaves(
        from low: StateKey, upTo high: StateKey, limit: Int, descending: Bool = false
    ) throws -> [StateLeaf] {
        guard low.kind.groupKind != nil, low.word0 == high.word0 else {
            return try stored.leaves(from: low, upTo: high, limit: limit, descending: descending)
        }
        if descending { return try state.values(from: high, downTo: low, limit: limit) }
        return try state.values(from: high, downTo: low, limit: .max).suffix(limit).reversed()
    }

    package func recordedWindow(
        of device: DeviceID, from start: Timestamp
    ) throws -> RecordedWindow? {
        try stored.recordedWindow(of: device, from: start)
    }

    /// Visits every value of a kind: first those with their own leaves, then the grouped ones.
    func forEachLeaf(of kind: StateKind, _ body: (StateKey, Data) throws -> Void) throws {
        try forEachRow(of: kind, in: "state", body)
        guard let groups = kind.groupKind else { return }
        try forEachRow(of: groups, in: "state_group") { key, value in
            for leaf in try StateLeaf(key: key, value: value).ungrouped() {
                try body(leaf.key, leaf.value)
            }
        }
    }

    private func forEachRow(
        of kind: StateKind, in table: String, _ body: (StateKey, Data) throws -> Void
    ) throws {
        let rows: RowCursor = try Row.fetchCursor(
            db, sql: "SELECT key, value FROM \(table) WHERE key BETWEEN ? AND ?",
            arguments: [Data(StateKey(kind).bytes), Data(StateKey(kind, .max, .max, .max).bytes)])
        while let row = try rows.next() {
            let bytes: Data = row[0]
            guard let key = StateKey(bytes: bytes) else { throw StoreError.damaged("state key") }
            try body(key, row[1])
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
