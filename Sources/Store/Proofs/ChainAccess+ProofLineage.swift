import Catalogue
import Foundation
import GRDB
import Ledger
import Primitives
import Verifier
import Wire

/// The lots, entries and placements that a proof of D-RECs needs.
extension ChainAccess {
    /// Adds a range, as far back as the draft's depth goes.
    ///
    /// - Returns: false where a part of the range was never minted.
    func collect(_ range: DRECRange, _ draft: inout ProofDraft) throws -> Bool {
        guard let lots = try lots(holding: range, limit: ProofDraft.itemLimit) else { return false }
        for lot in lots {
            try addLeaf(.lot(lot.range.series, first: lot.range.first), &draft)
            guard let recall = lot.recall else { continue }
            draft.version = .ninth
            try addLeaf(.recall(recall), &draft)
        }
        if draft.isPart {
            // Only the history explains energy that a withdrawal added to complete a D-REC.
            guard !lots.contains(where: { $0.status == .retired }) else { return false }
            for lot in lots where lot.status == .redeemed { try addEntry(lot.entry, &draft) }
            try collectCertificates(of: range, &draft)
        } else if !draft.depth.hasHistory {
            for lot in lots {
                if lot.status == .redeemed || lot.status == .retired {
                    try addEntry(lot.entry, &draft)
                }
                if lot.status != .redeemed, let part = lot.range.intersection(range) {
                    try collectCertificates(of: part, &draft)
                }
            }
        } else {
            try collectHistory(of: range, in: lots, &draft)
            try collectCertificates(of: range, &draft)
        }
        let project = try message(ProtoProjectValue.self, for: .project(range.series.project))
        if project?.kind == .attested {
            try collectEvidence(of: range, &draft)
        } else if draft.depth == .readings {
            try collectPlacements(of: range, &draft)
        } else if draft.depth == .issuance {
            try collectIssues(of: range, &draft)
        }
        return true
    }

    /// The entries from the lots of today back to their mints.
    private func collectHistory(
        of range: DRECRange, in lots: [LotRecord], _ draft: inout ProofDraft
    ) throws {
        var pending: [LogIndex: Set<DRECRange>] = [:]
        for lot in lots {
            if let part = lot.range.intersection(range) {
                pending[lot.entry, default: []].insert(part)
            }
        }
        while let index = pending.keys.max(), let parts = pending.removeValue(forKey: index) {
            guard pending.count < ProofDraft.entryLimit else {
                throw ProofUnavailableError.tooLarge
            }
            let entry: ProofDraft.Entry = try addEntry(index, &draft)
            // Only the recall's opening names the producer whose D-RECs a replacement took.
            if case .recall(let replacement) = entry.body.action {
                try addEntry(LogIndex(replacement.recall), &draft)
            }
            if case .approveAuthorityChange(let approval) = entry.body.action {
                try addEntry(LogIndex(approval.change), &draft)
            }
            for case .lotsMoved(let moved)? in entry.receipt.events.map(\.event) {
                // What an entry completed itself has no earlier one.
                for lot in moved.consumed where lot.entry < index.rawValue {
                    guard let range = DRECRange(lot.range) else { continue }
                    for part in parts {
                        guard let common = range.intersection(part) else { continue }
                        pending[LogIndex(lot.entry), default: []].insert(common)
                    }
                }
            }
        }
    }

    /// The placements from the one that contains an offset on, as offset, length, entry, device and
    /// start.
    private func placementRows(
        of series: SeriesID, in energy: Range<UInt64>, limit: Int
    ) throws -> [Row] {
        let statement = try db.cachedStatement(
            sql: """
                SELECT offset, length, entry, device, start FROM placement
                WHERE project = ?1 AND vintage = ?2 AND offset < ?4
                    AND offset >= ifnull((SELECT max(offset) FROM placement
                        WHERE project = ?1 AND vintage = ?2 AND offset <= ?3), 0)
                ORDER BY offset LIMIT ?5
                """)
        statement.setUncheckedArguments([
            series.project.sql, Int64(series.vintage), Int64(bitPattern: energy.lowerBound),
            Int64(bitPattern: energy.upperBound), limit,
        ])
        return try Row.fetchAll(statement)
    }

    private func missingPlacement() throws -> any Error {
        guard try base() != nil else { return StoreError.damaged("energy without a placement") }
        return ProofUnavailableError.historyNotHeld
    }

    private func collectPlacements(of range: DRECRange, _ draft: inout ProofDraft) throws {
        let rows = try placementRows(
            of: range.series, in: range.energy, limit: ProofDraft.itemLimit + 1)
        guard rows.count <= ProofDraft.itemLimit else { throw ProofUnavailableError.tooLarge }
        var covered = range.energy.lowerBound
        var withdrawn: [LogIndex: [Row]] = [:]
        for row in rows {
            let offset = unsigned(row[0])
            let end = offset + unsigned(row[1])
            guard end > covered else { continue }
            guard offset <= covered else { break }
            covered = end
            let (index, device) = (LogIndex(unsigned(row[2])), row[3] as Int64)
            // Nobody generated what only completes a D-REC.
            guard device != 0 else { continue }
            let entry = try addEntry(index, &draft)
            try draft.add(.init(series: range.series, offset: offset), placedBy: entry)
            if device < 0 { withdrawn[index, default: []].append(row) }
        }
        guard covered >= range.energy.upperBound else { throw try missingPlacement() }
        for (index, rows) in withdrawn { try collectWithdrawals(of: rows, placedBy: index, &draft) }
    }

    /// A withdrawal that skipped D-RECs is not in their history. The file needs it to show that
    /// a reading and its replacement are not both claimed.
    private func collectWithdrawals(
        of placements: [Row], placedBy source: LogIndex, _ draft: inout ProofDraft
    ) throws {
        let intake = try message(ProtoIntakeValue.self, for: .intake(source))
        let others = (intake?.withdrawnBy ?? []).map { LogIndex($0) }
            .filter { draft.entries[$0] == nil }
        guard !others.isEmpty else { return }
        let wanted = Set(
            try placements.compactMap {
                try withdrawnRead(of: $0[3], placedBy: $0[2], at: $0[4])?.row
            })
        for index in others {
            let entry = try proofEntry(index)
            let rows: [UInt32]? =
                switch entry.body.action {
                case .withdrawReads(let action):
                    action.parts.first { $0.entry == source.rawValue }?.rows
                case .submitReads(let action):
                    action.replaces.first { $0.entry == source.rawValue }?.rows
                default: nil
                }
            if let rows, rows.isEmpty || !wanted.isDisjoint(with: rows) { try draft.add(entry) }
        }
    }

    /// The entries that placed a range's energy, with one query for each instead of each reading.
    private func collectIssues(of range: DRECRange, _ draft: inout ProofDraft) throws {
        var next = range.energy.lowerBound
        while next < range.energy.upperBound {
            guard
                let row = try placementRows(of: range.series, in: next..<next + 1, limit: 1).first,
                unsigned(row[0]) + unsigned(row[1]) > next
            else { throw try missingPlacement() }
            next = unsigned(row[0]) + unsigned(row[1])
            guard row[3] as Int64 != 0 else { continue }
            for issue in try addEntry(LogIndex(unsigned(row[2])), &draft).placedIssues
            where issue.series == range.series {
                next = max(next, issue.offset + issue.length)
            }
        }
    }

    /// An owner has not signed another account's mint, but the submission of its rows.
    func collectSubmissions(_ draft: inout ProofDraft) throws {
        for mint in draft.entries.values.map(\.body.mint) where mint.owner > 0 {
            try addEntry(LogIndex(mint.evidence), &draft)
        }
    }

    /// Who got energy of others' devices had asked for it.
    func collectReservations(of ranges: [DRECRange], _ draft: inout ProofDraft) throws {
        let wanted = Set(ranges.map(\.series))
        for issue in draft.entries.values.flatMap(\.placedIssues)
        where issue.reservation > 0 && wanted.contains(issue.series) {
            try addEntry(LogIndex(issue.reservation - 1), &draft)
        }
    }
}

extension ProofDraft.Entry {
    fileprivate var placedIssues: [ProtoSeriesIssue] {
        receipt.events.flatMap(\.energyPlaced.issues)
    }
}

extension ProtoSeriesIssue {
    fileprivate var series: SeriesID { SeriesID(project: ProjectID(project), vintage: vintage) }
}
