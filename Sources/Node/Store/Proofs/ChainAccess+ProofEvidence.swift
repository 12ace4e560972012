import Foundation
import GRDB
import Ledger
import Primitives
import Verifier
import Wire

/// What proof files have of attested energy and of registries' certificates.
extension ChainAccess {
    /// Readings that stand for a range, who vouches for them, and what is frozen.
    func collectEvidence(of range: DRECRange, _ draft: inout ProofDraft) throws {
        try addLeaf(.project(range.series.project), &draft)
        if draft.depth == .readings || draft.depth == .issuance { try requireEvidence(of: range) }
        switch draft.depth {
        case .readings: try collectAttestedReadings(of: range, &draft)
        case .issuance: try collectVerifications(of: range, &draft)
        case .holdings: try collectAllHoles(of: range.series, &draft)
        case .totals: return try addLeaf(.series(range.series), &draft)
        }
        var end = range.energy.upperBound
        while end > 0,
            let leaf = try last(
                atOrBefore: .frozen(range.series, offset: end - 1),
                downTo: .frozen(range.series, offset: 0))
        {
            let hole = try decode(ProtoFrozenValue.self, leaf.value, leaf.key)
            guard leaf.key.word2 + hole.length > range.energy.lowerBound else { break }
            try addLeaf(leaf.key, &draft)
            try addEntry(LogIndex(hole.entry), &draft)
            draft.note(hole)
            end = leaf.key.word2
        }
    }

    /// A snapshot has no placements. A proof without them would fail as if it were forged.
    private func requireEvidence(of range: DRECRange) throws {
        guard try base() != nil else { return }
        let energy: Range<UInt64> = range.energy
        let placed: UInt64? = try UInt64.fetchOne(
            db, sql: "SELECT sum(min(offset + length, ?4) - max(offset, ?3)) \(Self.standing)",
            arguments: [
                range.series.project.sql, Int64(range.series.vintage),
                Int64(bitPattern: energy.lowerBound), Int64(bitPattern: energy.upperBound),
            ])
        var known: UInt64 = placed ?? 0
        for hole in try holes(of: range.series, within: energy) { known += UInt64(hole.count) }
        guard known >= UInt64(energy.count) else { throw ProofUnavailableError.historyNotHeld }
    }

    /// The attested placements in some energy, as offset, issuing entry and verification.
    private func standingRows(
        of series: SeriesID, in energy: Range<UInt64>, limit: Int
    ) throws -> [Row] {
        try Row.fetchAll(
            db,
            sql: """
                SELECT offset, entry, verification \(ChainAccess.standing)
                ORDER BY offset LIMIT ?5
                """,
            arguments: [
                series.project.sql, Int64(series.vintage), Int64(bitPattern: energy.lowerBound),
                Int64(bitPattern: energy.upperBound), limit,
            ])
    }

    private func collectAttestedReadings(of range: DRECRange, _ draft: inout ProofDraft) throws {
        for row in try standingRows(
            of: range.series, in: range.energy, limit: ProofDraft.itemLimit + 1)
        {
            let entry = try addEntry(LogIndex(unsigned(row[1])), &draft)
            try draft.add([.init(series: range.series, offset: unsigned(row[0]))], placedBy: entry)
            try collectAttestations(of: LogIndex(unsigned(row[2])), &draft)
        }
    }

    /// The verifications of a range, with one query for each place instead of each reading.
    private func collectVerifications(of range: DRECRange, _ draft: inout ProofDraft) throws {
        var rest = range.energy
        while !rest.isEmpty, let row = try standingRows(of: range.series, in: rest, limit: 1).first
        {
            let (offset, index) = (unsigned(row[0]), LogIndex(unsigned(row[2])))
            let value = try message(ProtoVerificationValue.self, for: .verification(index))
            let place = value?.standing.first {
                $0.vintage == range.series.vintage && $0.offset <= offset
                    && max(offset, rest.lowerBound) < $0.offset + $0.length
            }
            guard let place else { throw StoreError.damaged("a placement without evidence") }
            try addEntry(LogIndex(unsigned(row[1])), &draft)
            try collectAttestations(of: index, &draft)
            rest = min(place.offset + place.length, rest.upperBound)..<rest.upperBound
        }
    }

    /// A series' total of frozen energy and every hole, which shows that none is missing.
    private func collectAllHoles(of series: SeriesID, _ draft: inout ProofDraft) throws {
        guard draft.leaves[.series(series)] == nil else { return }
        try addLeaf(.series(series), &draft)
        let holes = try leaves(
            from: .frozen(series, offset: 0), upTo: .frozen(series, offset: .max),
            limit: ProofDraft.itemLimit + 1)
        guard holes.count <= ProofDraft.itemLimit else { throw ProofUnavailableError.tooLarge }
        for hole in holes { try draft.add(hole.value, for: hole.key) }
    }

    private func collectAttestations(of entry: LogIndex, _ draft: inout ProofDraft) throws {
        let key = StateKey.verification(entry)
        guard draft.leaves[key] == nil,
            let value = try message(ProtoVerificationValue.self, for: key)
        else { return }
        try addLeaf(key, &draft)
        try addEntry(entry, &draft)
        draft.note(value)
        for attestation in value.attestations where attestation.revokedAt == 0 {
            try addEntry(LogIndex(attestation.entry), &draft)
            try addLeaf(.account(AccountID(attestation.account)), &draft)
            try addLeaf(.attestor(AccountID(attestation.account)), &draft)
        }
    }

    /// Certificates of a range, what their registry said, and what it retired.
    func collectCertificates(of range: DRECRange, _ draft: inout ProofDraft) throws {
        for (first, value) in try certificateValues(of: range, limit: ProofDraft.itemLimit) {
            let entry = try addEntry(LogIndex(value.entry), &draft)
            try addLeaf(.certificate(range.series, first: first), &draft)
            try addProgramme(value.programme, at: entry, &draft)
            var last = value.last
            while last >= first,
                let leaf = try self.last(
                    atOrBefore: .registryRetirement(range.series, first: last),
                    downTo: .registryRetirement(range.series, first: 0))
            {
                let retirement = try decode(
                    ProtoRegistryRetirementValue.self, leaf.value, leaf.key)
                let size = WattHours.drecsPerEAC
                guard retirement.last >= first else { break }
                if (leaf.key.word2 - 1) * size < range.last.rawValue,
                    retirement.last * size >= range.first.rawValue
                {
                    let entry = try addEntry(LogIndex(retirement.entry), &draft)
                    try addLeaf(leaf.key, &draft)
                    try addProgramme(value.programme, at: entry, &draft)
                }
                last = leaf.key.word2 - 1
            }
        }
    }

    /// A programme as it was when an entry was written.
    private func addProgramme(
        _ number: UInt64, at entry: ProofDraft.Entry, _ draft: inout ProofDraft
    ) throws {
        let leaf = try last(
            atOrBefore: .programme(number, effective: entry.receipt.time),
            downTo: .programme(number, effective: 0))
        if let leaf { try addLeaf(leaf.key, &draft) }
    }
}
