import Foundation
import Primitives
import Wire

/// Who vouches for attested energy, and which of it lacks that now.
struct StandingEvidence {
    private(set) var leaves: ProvenLeaves
    /// The entries that a leaf of evidence names.
    private(set) var used: Set<UInt64> = []
    private(set) var frozen: [ProofStatement.Frozen] = []
    private(set) var unlocated: [SeriesID: UInt64] = [:]
    private let entries: [UInt64: ProvenEntry]
    private let attested: [PoolID: UInt64]
    private let ranges: [DRECRange]
    private let depth: ProofDepth
    private var known: [UInt64: (ProtoVerificationValue, ProofStatement.Verification)] = [:]
    /// Places without evidence.
    private var holes = AxisSet()

    init(_ replay: LineageReplay) {
        leaves = replay.leaves
        entries = replay.entries
        attested = replay.attested
        ranges = replay.statement.ranges
        depth = replay.statement.depth
    }

    var verifications: [ProofStatement.Verification] {
        known.values.map(\.1).sorted { $0.entry < $1.entry }
    }

    /// The leaf of a verification that was proved to stand.
    func leaf(ofVerification index: UInt64) -> ProtoVerificationValue? { known[index]?.0 }

    private func failure(_ reason: String) -> ProofFailure { ProofFailure(.energy, reason) }

    // MARK: What stands

    /// A reading stands where its verification says so, and others than its owner signed for it.
    mutating func prove(
        _ read: PlacedRead, of issue: ProvenEntry, _ index: UInt64
    ) throws(ProofFailure) {
        let value = if let known = known[index] { known.0 } else { try verification(index) }
        guard value.project == read.series.project.rawValue, value.stands(by: issue),
            !value.isCorrected(row: read.readIndex),
            value.standing.contains(where: { interval in
                let end = interval.offset.addingReportingOverflow(interval.length)
                return interval.vintage == read.series.vintage && !end.overflow
                    && interval.offset <= read.offset
                    && read.energy.upperBound <= end.partialValue
            })
        else { throw failure("the evidence of entry #\(index) does not cover a placement") }
    }

    /// For a file without readings: the subject's energy that its verifications stand for.
    mutating func standingEnergy(
        _ mints: [UInt64: MintedEnergy]
    ) throws(ProofFailure) -> [BackedEnergy] {
        var backed: [BackedEnergy] = []
        for index in leaves.ids(of: .verification).map({ $0.words[0] }) {
            let value = try verification(index)
            let spans = value.standing.compactMap {
                AxisSpan(
                    project: value.project, vintage: $0.vintage, offset: $0.offset,
                    length: $0.length)
            }.filter { ranges.contains(where: $0.meets) }
            guard let issue = entries[value.issuedAt &- 1], value.stands(by: issue),
                let mint = mints[issue.index], mint.verification == index,
                attested[PoolID(value.project)] != nil, !spans.isEmpty,
                spans.allSatisfy(mint.all.contains)
            else { throw failure("the evidence of entry #\(index) does not cover this energy") }
            used.insert(issue.index)
            backed += spans.map { BackedEnergy(span: $0, entry: issue.index, verification: index) }
        }
        return backed
    }

    private mutating func verification(
        _ index: UInt64
    ) throws(ProofFailure) -> ProtoVerificationValue {
        let leaf = try leaves.value(
            ProtoVerificationValue.self, ProvenLeaves.Key(.verification, index))
        guard let leaf, let entry = entries[index], case .submitEvidence = entry.body.action,
            entry.body.account == leaf.account
        else { throw failure("entry #\(index) brought no evidence") }
        used.insert(index)
        var attestors: [ProofStatement.Verification.Attestor] = []
        var kinds: Set<ProtoAccountKind> = []
        var unbanned: Set<ProtoAccountKind> = []
        for attestation in leaf.attestations where attestation.revokedAt == 0 {
            let (attestor, kind) = try attestor(attestation, of: leaf, index)
            attestors.append(attestor)
            kinds.insert(kind)
            if !attestor.isBanned { unbanned.insert(kind) }
        }
        guard kinds.isQuorum else {
            throw failure("no auditor or no operator vouches for entry #\(index)")
        }
        known[index] = (
            leaf,
            ProofStatement.Verification(
                entry: LogIndex(index), account: AccountID(leaf.account), attestors: attestors,
                isDoubted: !unbanned.isQuorum)
        )
        return leaf
    }

    private mutating func attestor(
        _ attestation: ProtoAttestation, of leaf: ProtoVerificationValue, _ index: UInt64
    ) throws(ProofFailure) -> (ProofStatement.Verification.Attestor, ProtoAccountKind) {
        let id = attestation.account
        guard let entry = entries[attestation.entry], case .attest(let action) = entry.body.action,
            entry.body.account == id, id != leaf.account,
            action.items.contains(where: {
                $0.verification == index && $0.readsRoot == leaf.readsRoot
            })
        else { throw failure("A\(id) did not vouch for entry #\(index)") }
        used.insert(entry.index)
        guard
            let account = try leaves.value(
                ProtoAccountValue.self, ProvenLeaves.Key(.account, id)),
            let listed = try leaves.value(
                ProtoAttestorValue.self, ProvenLeaves.Key(.attestor, id))
        else { throw failure("no leaf of the attestor A\(id)") }
        let attestor = ProofStatement.Verification.Attestor(
            account: AccountID(id), name: account.legalName,
            kind: ProofWords.account(account.kind), entry: LogIndex(entry.index),
            time: Timestamp(entry.receipt.time), isBanned: listed.bannedAt > 0)
        return (attestor, account.kind)
    }

    // MARK: What does not

    /// Frozen leaves, and D-RECs that were given up as wrong.
    ///
    /// - Parameter backed: the energy with valid evidence, ascending.
    mutating func collectHoles(besides backed: [AxisSpan]) throws(ProofFailure) {
        var found: [AxisSpan] = []
        for key in leaves.ids(of: .frozen) {
            guard let leaf = try leaves.value(ProtoFrozenValue.self, key),
                let vintage = UInt32(exactly: key.words[1]),
                let hole = AxisSpan(
                    project: key.words[0], vintage: vintage, offset: key.words[2],
                    length: leaf.length),
                attested[hole.series.project] != nil
            else { throw failure("a frozen leaf of no attested energy") }
            guard backed.common(with: hole).isEmpty else {
                throw failure("a reading covers energy that is frozen")
            }
            found.append(hole)
            if depth != .totals, ranges.contains(where: hole.meets) {
                try note(hole, frozenBy: leaf.entry)
            } else if depth != .holdings || !ranges.contains(where: { $0.series == hole.series }) {
                throw failure("a frozen leaf that the proof does not need")
            }
        }
        if !depth.hasHistory { try compareTotals(with: found) }
        for (range, lot) in leaves.lots where lot.status == .retired {
            guard case .retire(let action)? = entries[lot.entry]?.body.action,
                action.reason == .correction
            else { continue }
            found.append(AxisSpan(range.series, range.energy))
        }
        holes = AxisSet(found)
    }

    private mutating func note(_ hole: AxisSpan, frozenBy index: UInt64) throws(ProofFailure) {
        guard let entry = entries[index], entry.froze(hole.series) else {
            throw failure("entry #\(index) froze nothing of \(hole.series)")
        }
        used.insert(index)
        for range in ranges where hole.meets(range) {
            let energy = hole.energy.clamped(to: range.energy)
            guard let lacking = DRECRange(series: hole.series, touching: energy) else { continue }
            frozen.append(
                ProofStatement.Frozen(
                    range: lacking, entry: LogIndex(index), time: Timestamp(entry.receipt.time)))
        }
    }

    /// Without evidence in the file, only a series' total of frozen energy shows that no hole was
    /// left out.
    private mutating func compareTotals(with found: [AxisSpan]) throws(ProofFailure) {
        var sums: [SeriesID: UInt128] = [:]
        for hole in found {
            sums[hole.series, default: 0] += UInt128(
                hole.energy.upperBound - hole.energy.lowerBound)
        }
        for series in ranges.map(\.series) where attested[series.project] != nil {
            let key = ProvenLeaves.Key(.series, series.project.rawValue, UInt64(series.vintage))
            guard let leaf = try leaves.value(ProtoSeriesValue.self, key),
                depth == .totals || UInt128(leaf.frozenWattHours) == sums[series, default: 0]
            else { throw failure("the file does not show all frozen energy of \(series)") }
            if depth == .totals, leaf.frozenWattHours > 0 {
                unlocated[series] = leaf.frozenWattHours
            }
        }
    }

    /// Whether nothing has to stand for some energy of an attested project.
    func isLacking(_ energy: Range<UInt64>, of series: SeriesID) -> Bool {
        attested[series.project] != nil && !energy.isEmpty
            && holes.contains(AxisSpan(series, energy))
    }
}

extension Set<ProtoAccountKind> {
    fileprivate var isQuorum: Bool {
        contains(.auditor) && (contains(.meteringOperator) || contains(.gridOperator))
    }
}

extension ProtoVerificationValue {
    /// Whether the entry is the latest issue of these readings, of which some are still in force.
    fileprivate func stands(by issue: ProvenEntry) -> Bool {
        correctedBy == 0 && issuedAt == issue.index + 1 && readsRoot == issue.body.readsRoot
            && count == issue.body.readsCount
    }

    fileprivate func isCorrected(row: UInt64) -> Bool {
        (correctedRows.dropFirst(Int(row / 8)).first ?? 0) >> UInt8(row % 8) & 1 == 1
    }
}

extension ProvenEntry {
    fileprivate func froze(_ series: SeriesID) -> Bool {
        receipt.events.contains { event in
            guard case .energyFrozen(let frozen) = event.event else { return false }
            return frozen.intervals.contains {
                $0.project == series.project.rawValue && $0.vintage == series.vintage
            }
        }
    }
}
