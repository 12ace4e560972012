import Primitives
import Wire

/// Derives the facts for a `Standing` from the parts of a proof that holds.
struct ProvenStanding {
    let entries: [UInt64: ProvenEntry]
    let mints: [UInt64: MintedEnergy]
    let evidence: StandingEvidence
    /// Ascending.
    let backed: [BackedEnergy]

    func add(to statement: inout ProofStatement) {
        let runs = runs
        statement.refills = refills(of: runs, in: statement.ranges)
        var facts = evidence.leaves.lots.compactMap { range, lot in
            verdict(of: lot).map { Standing.Fact.verdict($0, range) }
        }
        // A withdrawn D-REC is retired too, which is its use.
        for (range, lot) in evidence.leaves.lots
        where lot.status == .retired && entries[lot.entry]?.isCorrection == true {
            facts.append(.verdict(.withdrawn, range))
        }
        facts += statement.marks
        facts += statement.frozen.map { .verdict(.frozen, $0.range) }
        // Anybody can reduce a file's depth, so what may be frozen must not look sound.
        facts += statement.ranges.filter { statement.unlocated[$0.series] != nil }
            .map { .verdict(.doubted, $0) }
        facts += statement.refills.map { .note($0.kind, $0.range) }
        facts += statement.certificates.map {
            $0.issued == nil
                ? .verdict(.requested, $0.run.range) : .note(.registryNumber, $0.run.range)
        }
        let doubted = Set(statement.verifications.filter(\.isDoubted).map(\.entry.rawValue))
        for run in runs {
            guard let range = DRECRange(series: run.span.series, touching: run.span.energy)
            else { continue }
            if run.isEstimated(by: entries) { facts.append(.note(.estimated, range)) }
            if run.verification.map(doubted.contains) == true {
                facts.append(.verdict(.doubted, range))
            }
        }
        statement.standing = statement.ranges.map { Standing(of: $0, facts: facts) }
    }

    private func verdict(of lot: ProtoLotValue) -> Standing.Verdict? {
        switch lot.status {
        case .listed: .offered
        case .redeemed: .redeemed
        case .retired: .retired
        case .active, .registryLocked, .unspecified, .UNRECOGNIZED: nil
        }
    }

    /// The backed energy, with the neighbours of one entry joined.
    private var runs: [BackedEnergy] {
        var runs: [BackedEnergy] = []
        for one in backed {
            guard let last = runs.last, last.entry == one.entry,
                last.span.series == one.span.series,
                last.span.energy.upperBound == one.span.energy.lowerBound
            else {
                runs.append(one)
                continue
            }
            runs[runs.count - 1].span.energy =
                last.span.energy.lowerBound..<one.span.energy.upperBound
        }
        return runs
    }

    /// Energy that lies where an earlier issue's had been frozen.
    private func refills(
        of runs: [BackedEnergy], in ranges: [DRECRange]
    ) -> [ProofStatement.Refill] {
        var refills: [ProofStatement.Refill] = []
        let ascending = mints.sorted { $0.key < $1.key }.map(\.value)
        for range in ranges {
            for run in runs where run.span.meets(range) {
                let span = AxisSpan(range.series, run.span.energy.clamped(to: range.energy))
                for piece in mints[run.entry]?.filled.common(with: span) ?? [] {
                    let piece = AxisSpan(range.series, piece)
                    for (energy, first) in firstVerifications(of: piece, among: ascending) {
                        guard let touched = DRECRange(series: range.series, touching: energy)
                        else { continue }
                        refills.append(
                            ProofStatement.Refill(
                                range: touched, kind: kind(of: run, after: first),
                                entry: LogIndex(run.entry)))
                    }
                }
            }
        }
        return refills
    }

    /// A span in pieces, some empty, each with the verification whose issue first placed energy
    /// there; nil if that issue is not in the file.
    private func firstVerifications(of span: AxisSpan, among ascending: [MintedEnergy]) -> [(
        Range<UInt64>, UInt64?
    )] {
        var pieces: [(Range<UInt64>, UInt64?)] = []
        var next = span.energy.lowerBound
        // Issues of one series ascend with their entries.
        for mint in ascending {
            guard let issue = mint.issue(of: span.series), issue.energy.overlaps(span.energy)
            else { continue }
            let shared = issue.energy.clamped(to: span.energy)
            pieces += [(next..<shared.lowerBound, nil), (shared, mint.verification)]
            next = shared.upperBound
        }
        return pieces + [(next..<span.energy.upperBound, nil)]
    }

    private func kind(of run: BackedEnergy, after first: UInt64?) -> Standing.Note {
        guard first != run.verification,
            let leaf = run.verification.flatMap(evidence.leaf(ofVerification:))
        else { return .restored }
        if leaf.corrects > 0 { return .corrected }
        // Only evidence that lost an attestation is ever issued twice.
        let wasRevoked = leaf.attestations.contains { $0.revokedAt > 0 }
        return first == nil && wasRevoked ? .restored : .replaced
    }
}

extension BackedEnergy {
    /// Whether it was derived from payments. Anybody may issue attested or waiting readings, so
    /// their submission decides.
    func isEstimated(by entries: [UInt64: ProvenEntry]) -> Bool {
        var source = verification ?? entry
        if let mint = entries[source]?.body.mint, mint.owner > 0 { source = mint.evidence }
        return entries[source]?.body.channel == .paymentEvent
    }
}
