import Foundation
import GRDB
import Ledger
import Merkle
import Primitives
import Wire

/// Holds what the chain's file has against what proves it, a piece at a time, so that damage is
/// found before somebody believes it.
///
/// SQLite has no checksums: a byte that a disk changed is read like any other. Leaves are held
/// against the buckets of the state tree and these against their roots, entries against the log,
/// headers against one another and their votes, and the read models that have sums against these.
/// The indexes of lists are not looked at; a replay compares them.
///
/// Each step is one short look at the store, and any number of blocks may come between two.
package struct ChainCheck: Equatable, Sendable {
    /// Where the next step begins. The parts follow one another in this order.
    enum Place: Equatable, Sendable {
        case buckets(after: Int64)
        case leaves(after: Data)
        case leafCount
        case blocks(after: UInt64)
        case entries(from: UInt64)
        case logRoot
        case devices(after: Int64)
        case series(after: StateKey, offset: UInt64)
        case totals
        case end
    }

    /// Rows that one step looks at.
    static let rows = 64

    var place = Place.buckets(after: 0)

    package init() {}

    /// Whether all was looked at.
    package var isOver: Bool { place == .end }

    /// Looks at the next piece.
    ///
    /// - Throws: ``StoreError/damaged(_:)``, which names what is wrong; ``StoreError``.
    package mutating func step(_ access: ChainAccess) throws {
        do {
            place = try next(access)
        } catch let error as MerkleError {
            throw StoreError.damaged("\(error)")
        }
    }

    private func next(_ access: ChainAccess) throws -> Place {
        switch place {
        case .buckets(let last):
            try access.checkBuckets(after: last).map { .buckets(after: $0) }
                ?? .leaves(after: Data())
        case .leaves(let last):
            try access.checkLeaves(after: last).map { .leaves(after: $0) } ?? .leafCount
        case .leafCount:
            try access.checkLeafCount(next: .blocks(after: access.base()?.header.height ?? 0))
        case .blocks(let last):
            try access.checkBlocks(after: last).map { .blocks(after: $0) }
                ?? .entries(from: access.base()?.header.logSize ?? 0)
        case .entries(let first):
            try access.checkEntries(from: first).map { .entries(from: $0) } ?? .logRoot
        case .logRoot: try access.checkLogRoot(next: .devices(after: -1))
        case .devices(let last):
            try access.checkDevice(after: last).map { .devices(after: $0) }
                ?? .series(after: StateKey(.series), offset: 0)
        case .series(let key, let offset): try access.checkSeries(after: key, offset: offset)
        case .totals: try access.checkTotals(next: .end)
        case .end: .end
        }
    }
}

/// The state: leaves against buckets, buckets against their roots. That the roots are those of the
/// head was found when the chain was opened.
extension ChainAccess {
    /// - Returns: where to go on; nil at the end.
    fileprivate func checkBuckets(after last: Int64) throws -> Int64? {
        let statement = try db.cachedStatement(
            sql: "SELECT place, root, entries FROM bucket WHERE place > ? ORDER BY place LIMIT ?")
        let rows = try Row.fetchAll(statement, arguments: [last, ChainCheck.rows])
        for row in rows {
            let (place, root, bytes): (Int, Data, Data) = (row[0], row[1], row[2])
            let bucket = try? StateBucket(auditing: [UInt8](bytes), place: place)
            guard let bucket, bucket.count > 0, root.elementsEqual(bucket.root.bytes) else {
                throw StoreError.damaged("bucket \(place) of the state")
            }
        }
        return rows.last.map { $0[0] }
    }

    fileprivate func checkLeaves(after last: Data) throws -> Data? {
        let count = try bucketCount()
        let statement = try db.cachedStatement(sql: StoredLeaves.after + " LIMIT ?2")
        let rows = try Row.fetchAll(statement, arguments: [last, ChainCheck.rows])
        for row in rows {
            let (bytes, value): (Data, Data) = (row[0], row[1])
            guard let key = StateKey(bytes: bytes) else { throw StoreError.damaged("state key") }
            let path = key.path
            let bucket = try self.bucket(StateBucket.place(of: path, among: count))
            guard StateBucket.valueHash(of: path, in: bucket) == Digest.sha256(value) else {
                // Numbers are few; a hash or a public key is known by its digits.
                let words = key.words
                let id =
                    words.count > 3
                    ? Array(bytes.dropFirst()).hex
                    : words.map(String.init).joined(separator: "/")
                throw StoreError.damaged("\(key.kind.name) \(id) of the state")
            }
        }
        return rows.last.map { $0[0] }
    }

    /// A leaf that is nowhere is not found by looking at leaves.
    fileprivate func checkLeafCount(next: ChainCheck.Place) throws -> ChainCheck.Place {
        let leaves = try Int.fetchOne(
            db, sql: "SELECT (SELECT count(*) FROM state) + (SELECT count(*) FROM state_group)")
        let size = StateBucket.entrySize
        let known = try Int.fetchOne(
            db, sql: "SELECT ifnull(sum(length(entries) / \(size)), 0) FROM bucket")
        guard leaves == known else {
            throw StoreError.damaged("the state has \(leaves ?? 0) of \(known ?? 0) leaves")
        }
        return next
    }
}
