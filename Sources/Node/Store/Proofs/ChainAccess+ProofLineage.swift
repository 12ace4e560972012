import Foundation
import GRDB
import Ledger
import LedgerSchema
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
            draft.version = max(draft.version, .ninth)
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

    private func missingPlacement() throws -> any Error {
        guard try base() != nil else { return StoreError.damaged("energy without a placement") }
        return ProofUnavailableError.historyNotHeld
    }

    private func collectPlacements(of range: DRECRange, _ draft: inout ProofDraft) throws {
        let rows = try Array(
            placements(
                of: range.series, in: range.energy
            ).prefix(ProofDraft.itemLimit + 1))
        guard rows.count <= ProofDraft.itemLimit else { throw ProofUnavailableError.tooLarge }
        var covered = range.energy.lowerBound
        var byEntry: [LogIndex: [PlacementRow]] = [:]
        for row in rows where row.end > covered {
            guard row.offset <= covered else { break }
            covered = row.end
            // Nobody generated what only completes a D-REC.
            if row.device != 0 { byEntry[row.entry, default: []].append(row) }
        }
        guard covered >= range.energy.upperBound else { throw try missingPlacement() }
        for (index, rows) in byEntry.sorted(by: { $0.key < $1.key }) {
            let entry: ProofDraft.Entry = try addEntry(index, &draft)
            try draft.add(
                rows.map { .init(series: range.series, offset: $0.offset) }, placedBy: entry)
            let withdrawn: [PlacementRow] = rows.filter { $0.device < 0 }
            if !withdrawn.isEmpty { try collectWithdrawals(of: withdrawn, placedBy: index, &draft) }
        }
    }

    /// A withdrawal that skipped D-RECs is not in their history. The file needs it to show that
    /// a reading and its replacement are not both claimed.
    private func collectWithdrawals(
        of placements: [PlacementRow], placedBy source: LogIndex, _ draft: inout ProofDraft
    ) throws {
        let intake = try message(ProtoIntakeValue.self, for: .intake(source))
        let others = (intake?.withdrawnBy ?? []).map { LogIndex($0) }
            .filter { draft.entries[$0] == nil }
        guard !others.isEmpty else { return }
        let wanted = Set(
            try placements.compactMap {
                try withdrawnRead(of: $0.device, placedBy: $0.entry.sql, at: $0.start.sql)?.row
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
            guard let row = try placements(of: range.series, in: next..<next + 1).next()
            else { throw try missingPlacement() }
            next = row.end
            guard row.device != 0 else { continue }
            for issue in try addEntry(row.entry, &draft).placedIssues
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
    fileprivate var series: SeriesID { SeriesID(project: PoolID(project), vintage: vintage) }
}
