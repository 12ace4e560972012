import Foundation
import GRDB
import Ledger
import LedgerSchema
import Merkle
package import Primitives
import SwiftProtobuf
import Verifier
import Wire

/// Where the energy of D-RECs is from, as proof files have it.
extension ChainAccess {
    /// The two trees of an entry, and the placements that a file wants of it.
    private struct EntryTrees {
        let placements: LogTree
        let readings: LogTree
        let rows: [ReadRow]
        /// Ascending by position.
        let wanted: [(position: Int, placement: Placement)]
    }

    private struct ReadStart: Hashable {
        let device: UInt64
        let start: UInt64
    }

    private typealias ReadEnd = (end: Timestamp, row: UInt32)

    private func trees(of index: LogIndex, _ draft: ProofDraft) throws -> EntryTrees {
        let rows = try rows(of: index)
        let placements = try placements(of: draft.entries[index]?.receipt ?? ProtoReceipt(), rows)
        guard placements.allSatisfy({ $0.readIndex < rows.count }) else {
            throw StoreError.damaged("placement of entry \(index)")
        }
        let keys = draft.placements[index] ?? []
        return EntryTrees(
            placements: Self.tree(of: placements) { $0.appendRecord(to: &$1) },
            readings: Self.tree(of: rows) { $0.appendRecord(to: &$1) }, rows: rows,
            wanted: zip(0..., placements).filter {
                keys.contains(.init(series: $1.series, offset: $1.offset))
            })
    }

    private static func tree<Item>(of items: [Item], write: (Item, inout [UInt8]) -> Void)
        -> LogTree
    {
        var record: [UInt8] = []
        return LogTree(
            leafHashes: items.map { item in
                record.removeAll(keepingCapacity: true)
                write(item, &record)
                return LogHash.leaf(record)
            })
    }

    /// The placements that a file wants, with their reads.
    func proofReads(_ draft: ProofDraft) throws -> [ProofFile.Read] {
        let reads = try draft.placements.keys.flatMap { index in
            let trees = try trees(of: index, draft)
            return trees.wanted.map { position, placement in
                let row: Int = Int(placement.readIndex)
                var bytes: [UInt8] = []
                placement.appendRecord(to: &bytes)
                var record: [UInt8] = []
                trees.rows[row].appendRecord(to: &record)
                return ProofFile.Read(
                    entry: index.rawValue, position: UInt32(position), placement: Data(bytes),
                    placementInclusion: trees.placements.inclusionProof(of: position) ?? [],
                    record: Data(record),
                    recordInclusion: trees.readings.inclusionProof(of: row) ?? [])
            }
        }
        // A placement's bytes start with its project, vintage and offset.
        return reads.sorted { $0.placement.lexicographicallyPrecedes($1.placement) }
    }

    /// The same with shared paths.
    func proofGroups(_ draft: ProofDraft) throws -> [ProofFile.ReadGroup] {
        try draft.placements.keys.sorted().map { index in
            let trees = try trees(of: index, draft)
            var placements: [UInt8] = []
            for (position, placement) in trees.wanted {
                placements.append(bigEndian: UInt32(position))
                placement.appendRecord(to: &placements)
            }
            var rows: [Int] = []
            var records: [UInt8] = []
            for row in trees.wanted.map({ Int($1.readIndex) }).sorted() where row != rows.last {
                rows.append(row)
                let start: Int = records.count
                trees.rows[row].appendRecord(to: &records)
                records.insert(UInt8(records.count - start), at: start)
            }
            return ProofFile.ReadGroup(
                entry: index.rawValue, placements: Data(placements),
                placementHashes: trees.placements.sharedPath(of: trees.wanted.map(\.position)),
                records: Data(records),
                recordHashes: trees.readings.sharedPath(of: rows))
        }
    }

    /// The records under an entry's `placements_root`; nil if the node lacks the entry.
    package func placementBytes(at index: LogIndex) throws -> [UInt8]? {
        guard let stored = try receiptBytes(at: index) else { return nil }
        var bytes: [UInt8] = []
        do {
            for placement in try placements(
                of: ProtoReceipt(serializedBytes: stored), rows(of: index))
            {
                placement.appendRecord(to: &bytes)
            }
        } catch ProofUnavailableError.historyNotHeld {
            return nil
        }
        return bytes
    }

    /// The reads that travelled with an entry.
    private func rows(of index: LogIndex) throws -> [ReadRow] {
        guard let bytes = try transactionBytes(at: index),
            let envelope = try? ProtoSignedTransaction(serializedBytes: bytes),
            let rows = envelope.reads.rows()
        else { throw StoreError.damaged("reads of entry \(index)") }
        return rows
    }

    /// What an entry placed, in the order of its rows, made again from them or the read models.
    private func placements(
        of receipt: ProtoReceipt, _ rows: [ReadRow]
    ) throws -> [Placement] {
        var placements: [Placement] = []
        for event in receipt.events {
            if case .energyIssued(let issued)? = event.event {
                return AttestedEnergy.placements(of: rows, in: issued)
            }
            guard case .energyPlaced(let placed)? = event.event else { continue }
            let whole = Set(placed.vintages.flatMap { $0.first..<$0.first + $0.count })
            var stated: [ReadStart: ReadEnd] = Dictionary(minimumCapacity: rows.count)
            for (index, row) in rows.enumerated() where row.start.rawValue > 0 && row.energy > .zero
            {
                stated[ReadStart(device: row.device.rawValue, start: row.start.rawValue)] = (
                    row.end, UInt32(index)
                )
            }
            for issue in placed.issues {
                let series = SeriesID(
                    project: PoolID(issue.project), vintage: issue.vintage)
                placements += try self.placements(
                    of: series, from: issue.offset, to: issue.offset + issue.length, whole: whole,
                    stated: stated)
            }
        }
        placements.sort { ($0.readIndex, $0.start) < ($1.readIndex, $1.start) }
        // A read that was shared out ends where its next part begins.
        for (index, next) in placements.enumerated().dropFirst() {
            let part = placements[index - 1]
            guard part.readIndex == next.readIndex, part.end > next.start else { continue }
            placements[index - 1] = Placement(
                series: part.series, offset: part.offset, length: part.length,
                readIndex: part.readIndex, start: part.start, end: next.start)
        }
        return placements
    }

    /// - Parameters:
    ///   - whole: the rows that were not cut at New Year.
    ///   - stated: the rows that state their start, which need no look-up.
    private func placements(
        of series: SeriesID, from first: UInt64, to end: UInt64, whole: Set<UInt32>,
        stated: [ReadStart: ReadEnd]
    ) throws -> [Placement] {
        try Array(placements(of: series, in: first..<end)).map { row in
            let start: Timestamp = row.start
            let read: ReadEnd?
            if row.device < 0 {
                read = try withdrawnRead(of: row.device, placedBy: row.entry.sql, at: start.sql)
                    .map { ($0.window.end, $0.row) }
            } else if let known = stated[
                ReadStart(device: UInt64(row.device), start: start.rawValue)]
            {
                read = known
            } else {
                read = try readings(of: row.source, startedBy: start.rawValue).next().map {
                    ($0.window.end, $0.row)
                }
            }
            guard let read else {
                guard try base() != nil else {
                    throw StoreError.damaged("placement without a read")
                }
                throw ProofUnavailableError.historyNotHeld
            }
            let newYear = CivilDay(year: CivilDay(start).year + 1, month: 1, day: 1)?.start
            let end = whole.contains(read.row) ? read.end : min(newYear ?? read.end, read.end)
            return Placement(
                series: series, offset: row.offset, length: row.length, readIndex: read.row,
                start: start, end: end)
        }
    }
}
