import Catalogue
import Foundation
import GRDB
import Ledger
import Merkle
import Primitives
import SwiftProtobuf
import Verifier
import Wire

/// Where the energy of D-RECs is from, as proof files have it.
extension ChainAccess {
    /// The placements that a file wants, with their reads.
    func proofReads(_ draft: ProofDraft) throws -> [ProofFile.Read] {
        var reads: [(key: ProofDraft.PlacementKey, read: ProofFile.Read)] = []
        for (index, wanted) in draft.placements {
            guard let entry = draft.entries[index] else { continue }
            let rows = try rows(of: index)
            let placements = try placements(of: entry.receipt, rows)
            let tree = LogTree(
                leafHashes: placements.map { placement in
                    var bytes: [UInt8] = []
                    placement.appendRecord(to: &bytes)
                    return LogHash.leaf(bytes)
                })
            let records = rows.map { row in
                var record: [UInt8] = []
                row.appendRecord(to: &record)
                return record
            }
            let readTree = LogTree(leafHashes: records.map { LogHash.leaf($0) })
            for (position, placement) in placements.enumerated() {
                let key = ProofDraft.PlacementKey(
                    series: placement.series, offset: placement.offset)
                let row = Int(placement.readIndex)
                guard wanted.contains(key) else { continue }
                guard let inclusion = tree.inclusionProof(of: position),
                    let readInclusion = readTree.inclusionProof(of: row)
                else { throw StoreError.damaged("placement of entry \(index)") }
                var bytes: [UInt8] = []
                placement.appendRecord(to: &bytes)
                reads.append(
                    (
                        key,
                        ProofFile.Read(
                            entry: index.rawValue, position: UInt32(position),
                            placement: Data(bytes), placementInclusion: inclusion,
                            record: Data(records[row]), recordInclusion: readInclusion)
                    ))
            }
        }
        return reads.sorted {
            ($0.key.series, $0.key.offset) < ($1.key.series, $1.key.offset)
        }.map(\.read)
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
            for issue in placed.issues {
                let series = SeriesID(
                    project: ProjectID(issue.project), vintage: issue.vintage)
                placements += try self.placements(
                    of: series, from: issue.offset, to: issue.offset + issue.length, whole: whole)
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

    /// - Parameter whole: the rows that were not cut at New Year.
    private func placements(
        of series: SeriesID, from first: UInt64, to end: UInt64, whole: Set<UInt32>
    ) throws -> [Placement] {
        let reads = try db.cachedStatement(
            sql: """
                SELECT end, row FROM \(ReadTable.ofDevice) AND \(ReadTable.starts(by: "?2"))
                \(ReadTable.latestFirst) LIMIT 1
                """)
        return try Row.fetchAll(
            db,
            sql: """
                SELECT offset, length, device, start, entry FROM placement
                WHERE project = ? AND vintage = ? AND offset >= ? AND offset < ? ORDER BY offset
                """,
            arguments: [
                series.project.sql, Int64(series.vintage), Int64(bitPattern: first),
                Int64(bitPattern: end),
            ]
        ).map { row in
            let device: Int64 = row[2]
            let read: (end: Timestamp, row: UInt32)?
            if device < 0 {
                read = try withdrawnRead(of: device, placedBy: row[4], at: row[3])
                    .map { ($0.window.end, $0.row) }
            } else {
                reads.setUncheckedArguments([device, row[3] as Int64])
                read = try Row.fetchOne(reads).map {
                    (Timestamp(unsigned($0[0])), UInt32(truncatingIfNeeded: unsigned($0[1])))
                }
            }
            guard let read else {
                guard try base() != nil else {
                    throw StoreError.damaged("placement without a read")
                }
                throw ProofUnavailableError.historyNotHeld
            }
            let start = Timestamp(unsigned(row[3]))
            let newYear = CivilDay(year: CivilDay(start).year + 1, month: 1, day: 1)?.start
            let end = whole.contains(read.row) ? read.end : min(newYear ?? read.end, read.end)
            return Placement(
                series: series, offset: unsigned(row[0]), length: unsigned(row[1]),
                readIndex: read.row, start: start, end: end)
        }
    }
}
