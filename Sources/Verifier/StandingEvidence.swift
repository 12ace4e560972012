import Merkle
import Primitives
import Wire

/// Who vouches for attested energy, and which of it lacks that now.
struct StandingEvidence {
    private(set) var leaves: ProvenLeaves
    /// The entries that a leaf of evidence names.
    private(set) var used: Set<UInt64> = []
    private(set) var frozen: [ProofStatement.Frozen] = []
    private let entries: [UInt64: ProvenEntry]
    private let attested: [ProjectID: UInt64]
    private var known: [UInt64: (ProtoVerificationValue, ProofStatement.Verification)] = [:]
    /// Places without evidence, by series, ascending and apart.
    private var holes: [SeriesID: [Range<UInt64>]] = [:]

    init(_ replay: LineageReplay) {
        leaves = replay.leaves
        entries = replay.entries
        attested = replay.attested
    }

    var verifications: [ProofStatement.Verification] {
        known.values.map(\.1).sorted { $0.entry < $1.entry }
    }

    private func failure(_ reason: String) -> ProofFailure { ProofFailure(.energy, reason) }

    // MARK: What stands

    /// A reading stands where its verification says so, and others than its owner signed for it.
    mutating func prove(
        _ read: PlacedRead, of issue: ProvenEntry, _ index: UInt64
    ) throws(ProofFailure) {
        let value = if let known = known[index] { known.0 } else { try verification(index) }
        guard value.project == read.series.project.rawValue, value.correctedBy == 0,
            value.issuedAt == issue.index + 1, value.readsRoot == issue.body.readsRoot,
            value.count == issue.body.readsCount,
            value.standing.contains(where: { interval in
                let end = interval.offset.addingReportingOverflow(interval.length)
                return interval.vintage == read.series.vintage && !end.overflow
                    && interval.offset <= read.offset
                    && read.energy.upperBound <= end.partialValue
            })
        else { throw failure("the evidence of entry #\(index) does not cover a placement") }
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
        for attestation in leaf.attestations where attestation.revokedAt == 0 {
            let (attestor, kind) = try attestor(attestation, of: leaf, index)
            attestors.append(attestor)
            kinds.insert(kind)
        }
        guard kinds.contains(.auditor),
            kinds.contains(.meteringOperator) || kinds.contains(.gridOperator)
        else { throw failure("no auditor or no operator vouches for entry #\(index)") }
        known[index] = (
            leaf,
            ProofStatement.Verification(
                entry: LogIndex(index), account: AccountID(leaf.account), attestors: attestors)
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
    mutating func collectHoles(
        of ranges: [DRECRange], besides placed: [PlacedRead]
    ) throws(ProofFailure) {
        for key in leaves.ids(of: .frozen) {
            guard let leaf = try leaves.value(ProtoFrozenValue.self, key),
                let vintage = UInt32(exactly: key.words[1])
            else { throw failure("a frozen leaf of no series") }
            let series = SeriesID(project: ProjectID(key.words[0]), vintage: vintage)
            let (end, overflow) = key.words[2].addingReportingOverflow(leaf.length)
            guard !overflow, leaf.length > 0, let entry = entries[leaf.entry],
                entry.froze(series)
            else { throw failure("entry #\(leaf.entry) froze nothing of \(series)") }
            used.insert(entry.index)
            let hole = key.words[2]..<end
            guard !StandingEvidence.covers(placed, hole, of: series) else {
                throw failure("a reading covers energy that is frozen")
            }
            let reached = ranges.filter { $0.series == series && $0.energy.overlaps(hole) }
            guard !reached.isEmpty else {
                throw failure("a frozen leaf that the proof does not need")
            }
            for range in reached {
                let energy = hole.clamped(to: range.energy)
                let lacking = DRECRange(
                    series: series, first: DRECSerial(energy.lowerBound / WattHours.perDREC + 1),
                    last: DRECSerial((energy.upperBound - 1) / WattHours.perDREC + 1))
                guard let lacking else { continue }
                frozen.append(
                    ProofStatement.Frozen(
                        range: lacking, entry: LogIndex(entry.index),
                        time: Timestamp(entry.receipt.time)))
            }
            holes[series, default: []].append(hole)
        }
        for (range, lot) in leaves.lots where lot.status == .retired {
            guard case .retire(let action)? = entries[lot.entry]?.body.action,
                action.reason == .correction
            else { continue }
            holes[range.series, default: []].append(range.energy)
        }
        for (series, found) in holes {
            var joined: [Range<UInt64>] = []
            for hole in found.sorted(by: { $0.lowerBound < $1.lowerBound }) {
                if let last = joined.last, hole.lowerBound <= last.upperBound {
                    joined[joined.count - 1] =
                        last.lowerBound..<max(last.upperBound, hole.upperBound)
                } else {
                    joined.append(hole)
                }
            }
            holes[series] = joined
        }
    }

    /// Whether placements, which ascend, have some of a place.
    private static func covers(
        _ placed: [PlacedRead], _ place: Range<UInt64>, of series: SeriesID
    ) -> Bool {
        let next = placed.partitionPoint {
            ($0.series, $0.energy.upperBound) <= (series, place.lowerBound)
        }
        return next < placed.count && placed[next].series == series
            && placed[next].energy.overlaps(place)
    }

    /// Whether nothing has to stand for some energy of an attested project.
    func isLacking(_ energy: Range<UInt64>, of series: SeriesID) -> Bool {
        guard attested[series.project] != nil, !energy.isEmpty, let holes = holes[series]
        else { return false }
        let place = holes.partitionPoint { $0.upperBound <= energy.lowerBound }
        return place < holes.count && energy.clamped(to: holes[place]) == energy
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
