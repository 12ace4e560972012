import Foundation
import GRDB
import Ledger
import LedgerSchema
import Merkle
import Primitives
import SwiftProtobuf
import Wire

/// Blocks and entries.
extension ChainAccess {
    /// Each header follows the one before, and has the votes that make it final.
    ///
    /// - Returns: where to go on; nil at the end.
    func checkBlocks(after last: UInt64) throws -> UInt64? {
        let base = try base()
        var before = (hash: try networkHash(), logSize: UInt64(0))
        if let base, base.header.height == last {
            before = (base.hash, base.header.logSize)
        } else if last > 0, let block = try block(Height(last)) {
            before = (block.hash, block.header.logSize)
        }
        let statement = try db.cachedStatement(
            sql: """
                SELECT height, hash, header, finalization, first_entry FROM block
                WHERE height > ? ORDER BY height LIMIT ?
                """)
        let rows = try Row.fetchAll(statement, arguments: [Int64(last), ChainCheck.rows])
        for (number, row) in rows.enumerated() {
            let height = last + 1 + UInt64(number)
            guard unsigned(row[0]) == height,
                let votes = try? ProtoFinalization(serializedBytes: row[3] as Data),
                let block = FinalHeader(decoding: row[2], finalization: votes),
                block.header.height == height, block.hash.bytes.elementsEqual(row[1] as Data),
                block.header.parentHash.elementsEqual(before.hash.bytes),
                unsigned(row[4]) == before.logSize, try isVoted(block)
            else { throw StoreError.damaged("block \(height)") }
            before = (block.hash, block.header.logSize)
        }
        return rows.last.map { unsigned($0[0]) }
    }

    private func networkHash() throws -> Digest {
        guard let hash = try db.meta("network").flatMap({ Digest(bytes: $0) })
        else { throw StoreError.damaged("no genesis") }
        return hash
    }

    /// Of a block that is final by a later one, that one's votes are looked at with it.
    private func isVoted(_ block: FinalHeader) throws -> Bool {
        guard block.hasOwnVotes else { return true }
        let epoch = Epoch(block.header.epoch)
        guard let set = try message(ProtoAuthoritySetValue.self, for: .authorities(epoch)) else {
            return false
        }
        return block.isFinal(by: AuthoritySet(epoch: epoch, value: set), network: try networkHash())
    }

    /// Each entry has the hash that the log has for it, and its reads are those that were signed.
    ///
    /// - Returns: where to go on; nil at the end.
    func checkEntries(from first: UInt64) throws -> UInt64? {
        let network = try networkHash()
        let statement = try db.cachedStatement(
            sql: """
                SELECT idx, id, id_head, height, bytes, reads, receipt FROM entry
                WHERE idx >= ? ORDER BY idx LIMIT ?
                """)
        let rows = try Row.fetchAll(statement, arguments: [Int64(first), ChainCheck.rows])
        var block: BlockRecord?
        for (number, row) in rows.enumerated() {
            let index = unsigned(row[0])
            let height = Height(unsigned(row[3]))
            if block?.header.height != height.rawValue { block = try self.block(height) }
            guard index == first + UInt64(number), let block,
                block.firstEntry.rawValue <= index, index < block.header.logSize,
                let transaction = try? Transaction(
                    entry: (row[4] as Data) + (row[5] as Data), at: LogIndex(index),
                    network: network),
                transaction.id.bytes.elementsEqual(row[1] as Data),
                transaction.id.head == row[2] as Int64
            else { throw StoreError.damaged("entry #\(first + UInt64(number))") }
            var entry: [UInt8] = []
            transaction.submissionHash.append(to: &entry)
            Digest.sha256(row[6] as Data).append(to: &entry)
            guard try node(level: 0, index: index) == LogHash.leaf(entry) else {
                throw StoreError.damaged("entry #\(index)")
            }
            try checkTiles(endingWith: index)
        }
        return rows.last.map { unsigned($0[0]) + 1 }
    }

    /// The root of a tile that is full is a hash of the tile above.
    private func checkTiles(endingWith entry: UInt64) throws {
        var (level, end) = (0, entry + 1)
        let width = UInt64(LogTile.fullWidth)
        while end.isMultiple(of: width) {
            end /= width
            let tile = try storedTile(level: level, index: end - 1)
            let hashes = stride(from: 0, to: tile.count, by: Digest.byteCount).compactMap {
                Digest(bytes: tile.dropFirst($0).prefix(Digest.byteCount))
            }
            level += 1
            guard hashes.count == LogTile.fullWidth,
                try node(level: level * LogTile.height, index: end - 1) == LogTree.root(of: hashes)
            else { throw StoreError.damaged("log tile \(level - 1)/\(end - 1)") }
        }
    }

    /// The tiles together have the root that the head was voted with.
    func checkLogRoot(next: ChainCheck.Place) throws -> ChainCheck.Place {
        let frontier = try frontier()
        guard try root(size: frontier.size) == frontier.root else {
            throw StoreError.damaged("the log's root")
        }
        return next
    }
}
