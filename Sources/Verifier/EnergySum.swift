import Foundation
import Merkle
import Primitives
import Wire

/// Adds placements up to the D-RECs: without a gap and without an overlap, each from a read that
/// was signed for, and none counted twice.
struct EnergySum {
    private(set) var statement: ProofStatement
    private let entries: [UInt64: ProvenEntry]
    private let attested: [ProjectID: UInt64]
    private var evidence: StandingEvidence
    private var used: Set<UInt64>
    private var mints: [UInt64: MintedEnergy] = [:]
    private var placed: [PlacedRead] = []
    /// By their own entries.
    private var withdrawals: [UInt64: WithdrawnEnergy] = [:]
    /// The same by the entry whose reads they took back.
    private var withdrawalsBySource: [UInt64: [WithdrawnEnergy]] = [:]
    /// Where energy begins that only completes a D-REC, and where it ends.
    private var fillings: [SeriesID: [UInt64: UInt64]] = [:]

    init(_ replay: LineageReplay) {
        statement = replay.statement
        entries = replay.entries
        attested = replay.attested
        evidence = StandingEvidence(replay)
        used = replay.used
    }

    var summary: String {
        "\(statement.kilowattHours) kWh of \(statement.sources.count) reads"
    }

    /// - Throws: ``ProofFailure`` of the step ``ProofStep/energy``.
    mutating func add(_ reads: [ProofFile.Read]) throws(ProofFailure) {
        try collectWithdrawals()
        for read in reads { try prove(read) }
        for (read, next) in zip(placed, placed.dropFirst())
        where (read.series, read.offset) >= (next.series, next.offset) {
            throw ProofFailure(.energy, "the placements do not ascend")
        }
        try evidence.collectHoles(of: statement.ranges, besides: placed)
        var wanted: Set<Int> = []
        for range in statement.ranges { try fill(range, &wanted) }
        guard wanted.count == placed.count else {
            throw ProofFailure(.energy, "a placement that belongs to no D-REC")
        }
        try requireReasons()
        try requireOneClaim()
        try requireOneMeasure()
        try requireOrder()
        statement.verifications = evidence.verifications
        statement.frozen = evidence.frozen
        guard used.union(evidence.used).count == entries.count else {
            throw ProofFailure(.energy, "an entry that the proof does not need")
        }
        try evidence.leaves.requireAllUsed(.energy)
    }

    private mutating func collectWithdrawals() throws(ProofFailure) {
        for entry in entries.values {
            guard case .withdrawReads = entry.body.action else { continue }
            let withdrawal = try WithdrawnEnergy(entry)
            withdrawals[entry.index] = withdrawal
            withdrawalsBySource[withdrawal.source, default: []].append(withdrawal)
            for issue in withdrawal.filled {
                fillings[issue.series, default: [:]][issue.energy.lowerBound] =
                    issue.energy.upperBound
            }
        }
    }

    /// The placements over a range, end to end.
    private mutating func fill(
        _ range: DRECRange, _ wanted: inout Set<Int>
    ) throws(ProofFailure) {
        let fillings = fillings[range.series] ?? [:]
        var next = range.energy.lowerBound
        for (number, read) in placed.enumerated() where read.series == range.series {
            let share = read.energy.clamped(to: range.energy)
            guard !share.isEmpty else { continue }
            next = fillings[next] ?? next
            guard
                share.lowerBound == next
                    || evidence.isLacking(next..<max(next, share.lowerBound), of: range.series)
            else { throw ProofFailure(.energy, "no read for the energy from \(next) Wh on") }
            next = share.upperBound
            wanted.insert(number)
            statement.sources.append(
                ProofStatement.Source(
                    device: DeviceID(read.device), start: Timestamp(read.start),
                    end: Timestamp(read.end),
                    share: WattHours(share.upperBound - share.lowerBound),
                    entry: LogIndex(read.entry), isWithdrawn: read.isWithdrawn,
                    isDerived: entries[read.entry]?.body.channel == .paymentEvent))
        }
        next = fillings[next] ?? next
        guard
            next == range.energy.upperBound
                || evidence.isLacking(next..<range.energy.upperBound, of: range.series)
        else {
            throw ProofFailure(.energy, "no read for the energy from \(next) Wh on")
        }
    }

    /// A placement is one of its entry's, and its read one that the entry was signed for.
    private mutating func prove(_ read: ProofFile.Read) throws(ProofFailure) {
        func failure(_ reason: String) -> ProofFailure {
            ProofFailure(.energy, "a placement of entry #\(read.entry): \(reason)")
        }
        guard let entry = entries[read.entry] else { throw failure("the entry is missing") }
        let mint: MintedEnergy
        if let known = mints[read.entry] {
            mint = known
        } else {
            mint = try MintedEnergy(entry, attested)
            mints[read.entry] = mint
        }
        used.insert(read.entry)
        let isAttested = mint.verification != nil
        guard var placement = PlacedRead(read, isAttested: isAttested) else {
            throw failure("not of its 48 bytes")
        }
        guard let root = Digest(bytes: mint.placementsRoot),
            LogProof.verifyInclusion(
                of: LogHash.leaf(Array(read.placement)), at: UInt64(read.position),
                size: UInt64(mint.placementsCount), proof: read.placementInclusion,
                root: root)
        else { throw failure("it is not under the receipt's root") }
        guard let root = Digest(bytes: entry.body.readsRoot),
            LogProof.verifyInclusion(
                of: LogHash.leaf(Array(read.record)), at: placement.readIndex,
                size: UInt64(entry.body.readsCount), proof: read.recordInclusion, root: root)
        else { throw failure("its read is not under the body's root") }
        guard mint.holds(placement.energy, of: placement.series) else {
            throw failure("it lies outside of what the entry issued")
        }
        if let asked = try mint.issue(of: placement.series)?
            .reserved(by: entries, before: read.entry)
        {
            used.insert(asked)
        }
        guard placement.agreesWithRecord(isAttested ? .byPlace : mint.isShared ? .byTime : .none)
        else { throw failure("it is not what its read measured") }
        guard (attested[placement.series.project] != nil) == isAttested else {
            throw failure("attestors vouch for a part of its project only")
        }
        if let verification = mint.verification {
            try evidence.prove(placement, of: entry, verification)
        }
        placement.isWithdrawn =
            withdrawalsBySource[read.entry]?.contains { $0.includes(placement) } ?? false
        placed.append(placement)
    }

    /// Each D-REC that a withdrawal retired has energy in it of a read that it took back.
    private func requireReasons() throws(ProofFailure) {
        for step in statement.steps {
            guard let withdrawal = withdrawals[step.entry.rawValue] else { continue }
            var next = step.range.first.rawValue
            for read in placed
            where read.series == step.range.series && withdrawal.includes(read) {
                guard read.offset / WattHours.perDREC + 1 <= next else { continue }
                next = max(next, (read.energy.upperBound - 1) / WattHours.perDREC + 2)
            }
            guard next > step.range.last.rawValue else {
                throw ProofFailure(
                    .energy, "entry #\(step.entry) took back nothing of \(step.range)")
            }
        }
    }

    /// No two placements are of one moment of one device, but for those that were taken back.
    private func requireOneClaim() throws(ProofFailure) {
        let claims = placed.filter { !$0.isWithdrawn }
            .sorted { ($0.device, $0.start) < ($1.device, $1.start) }
        for (claim, next) in zip(claims, claims.dropFirst())
        where claim.device == next.device && claim.end > next.start && !claim.isPiece(with: next) {
            throw ProofFailure(.energy, "device D\(claim.device) is counted twice")
        }
    }

    /// A read is placed in parts where its window crosses New Year: together they are no more than
    /// it measured.
    private func requireOneMeasure() throws(ProofFailure) {
        var sums: [[UInt64]: UInt64] = [:]
        for read in placed {
            let (sum, overflow) = (sums[[read.entry, read.readIndex]] ?? 0)
                .addingReportingOverflow(read.length)
            guard !overflow, sum <= read.watthours else {
                throw ProofFailure(
                    .energy,
                    """
                    a read of entry #\(read.entry) is credited with more energy than it measured
                    """)
            }
            sums[[read.entry, read.readIndex]] = sum
        }
    }

    /// What is issued later lies behind on its axis: nothing is inserted, moved or removed.
    private func requireOrder() throws(ProofFailure) {
        var ends: [SeriesID: UInt64] = [:]
        for (index, entry) in entries.sorted(by: { $0.key < $1.key }) {
            let issues =
                entry.placed == nil && entry.issued == nil
                ? withdrawals[index]?.filled ?? [] : try MintedEnergy(entry, attested).issues
            for issue in issues {
                guard (attested[issue.series.project] != nil) == (entry.issued != nil) else {
                    throw ProofFailure(
                        .energy, "entry #\(index) issued what attestors do not vouch for")
                }
                guard ends[issue.series] ?? 0 <= issue.energy.lowerBound else {
                    throw ProofFailure(
                        .energy, "entry #\(index) issued over an earlier entry's energy")
                }
                ends[issue.series] = issue.energy.upperBound
            }
        }
    }
}
