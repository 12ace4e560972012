/// The worth of a range of D-RECs, as parts that tile it.
///
/// A node derives the facts from its state and a verifier from a proof. Both pass them here, so
/// that pages, lists, commands and reports cannot disagree.
package struct Standing: Hashable, Sendable {
    /// In order of precedence: a D-REC gets the first verdict that applies. The raw values are
    /// published in JSON and CSV.
    package enum Verdict: String, CaseIterable, Comparable, Sendable {
        /// Retired as a correction.
        case withdrawn
        /// Is recalled, or touches energy without valid evidence, even if redeemed.
        case frozen
        /// Its device or producer is suspended for a reason that concerns the energy, its quorum
        /// needs a banned attestor, or its energy was claimed twice.
        case doubted
        case redeemed
        /// By its holder or by the registry.
        case retired
        /// Awaits a registry's decision.
        case requested
        case offered
        case available

        /// Whether the energy itself is in question, whatever its holder did with it.
        package var isFault: Bool { self <= .doubted }

        package static func < (left: Verdict, right: Verdict) -> Bool {
            allCases.first { $0 == left || $0 == right } != right
        }
    }

    /// A remark that does not change the verdict. The raw values are published in JSON and CSV.
    package enum Note: String, CaseIterable, Sendable {
        /// Derived from payments, not metered.
        case estimated
        /// Was frozen, and the same evidence was issued again.
        case restored
        /// Backed by a correction of the evidence that first placed it.
        case corrected
        /// Its first energy was corrected away, and other energy took its place.
        case replaced
        /// A registry has issued a serial number for it.
        case registryNumber
        case holderSuspended
        case offerExpired
        /// Held for the buyer of an open sale.
        case inEscrow
        /// Some of its energy is from a device that is suspended now.
        case deviceSuspended
        case producerSuspended
        /// Marked by a recall that can still be dismissed.
        case recallOpen
        case recalled
        /// Recalled, and its holder got another D-REC for it or waived that.
        case recallReplaced
        /// Has energy of a suspended device, whose false energy was recalled in other D-RECs.
        case madeGood
        /// From before this node's snapshot, and possibly from a suspended device.
        case sourceUnknown
        /// Named by a recall that has not marked it. It is doubted once that recall is confirmed.
        case recallProposed
        /// Issued under an approval of a banned reviewer, which no other has repeated.
        case reviewerBanned
    }

    /// A verdict or note that applies to some D-RECs. Facts may overlap, repeat and reach beyond
    /// the range in question.
    package enum Fact: Hashable, Sendable {
        case verdict(Verdict, DRECRange)
        case note(Note, DRECRange)
    }

    /// Consecutive D-RECs with the same verdict, use and notes.
    package struct Part: Hashable, Sendable {
        package let range: DRECRange
        package let verdict: Verdict
        /// The verdict without the faults: a frozen part may also be redeemed or offered.
        package let use: Verdict
        /// In the order of `Note.allCases`.
        package let notes: [Note]

        package init(range: DRECRange, verdict: Verdict, use: Verdict, notes: [Note]) {
            self.range = range
            self.verdict = verdict
            self.use = use
            self.notes = notes
        }
    }

    package let range: DRECRange
    /// Ascending, without gaps, never empty. Neighbours differ.
    package let parts: [Part]

    /// Takes O(n log n) for n facts. D-RECs that no fact covers are available.
    package init(of range: DRECRange, facts: [Fact]) {
        self.range = range
        // Most lots have one fact or none, and lists show many lots.
        if facts.isEmpty {
            parts = [Part(range: range, verdict: .available, use: .available, notes: [])]
        } else if facts.count == 1, case .verdict(let verdict, range) = facts[0], !verdict.isFault {
            parts = [Part(range: range, verdict: verdict, use: verdict, notes: [])]
        } else {
            parts = Standing.parts(of: range, facts: facts)
        }
    }

    private static func parts(of range: DRECRange, facts: [Fact]) -> [Part] {
        // A fact is counted under a key that is the same wherever it applies.
        var changes: [UInt64: [(key: Fact, step: Int)]] = [range.last.rawValue + 1: []]
        for fact in facts {
            let (key, covered): (Fact, DRECRange) =
                switch fact {
                case .verdict(let verdict, let covered): (.verdict(verdict, range), covered)
                case .note(let note, let covered): (.note(note, range), covered)
                }
            guard let shared = range.intersection(covered) else { continue }
            changes[shared.first.rawValue, default: []].append((key, 1))
            changes[shared.last.rawValue + 1, default: []].append((key, -1))
        }
        var parts: [Part] = []
        var open: [Fact: Int] = [:]
        var start = range.first
        for (serial, steps) in changes.sorted(by: { $0.key < $1.key }) {
            let verdicts = Verdict.allCases.filter { open[.verdict($0, range), default: 0] > 0 }
            let notes = Note.allCases.filter { open[.note($0, range), default: 0] > 0 }
            let verdict = verdicts.first ?? .available
            let use = verdicts.first { !$0.isFault } ?? .available
            if let last = parts.last, last.verdict == verdict, last.use == use, last.notes == notes
            {
                start = parts.removeLast().range.first
            }
            if let run = DRECRange(series: range.series, first: start, last: DRECSerial(serial - 1))
            {
                parts.append(Part(range: run, verdict: verdict, use: use, notes: notes))
            }
            start = DRECSerial(serial)
            for (key, step) in steps { open[key, default: 0] += step }
        }
        return parts
    }

    /// The verdict that a mixed range leads with. ``count(of:)`` returns its amount.
    package var worst: Verdict { parts.map(\.verdict).min() ?? .available }

    /// The number of D-RECs with this verdict.
    package func count(of verdict: Verdict) -> UInt64 {
        parts.reduce(0) { $0 + ($1.verdict == verdict ? $1.range.count : 0) }
    }

    /// The notes of any part, in the order of `Note.allCases`.
    package var notes: [Note] {
        Note.allCases.filter { note in parts.contains { $0.notes.contains(note) } }
    }
}

extension DRECRange {
    /// The D-RECs that hold any of these watt-hours of a series' axis; nil if there are none.
    package init?(series: SeriesID, touching energy: Range<UInt64>) {
        guard !energy.isEmpty else { return nil }
        self.init(
            series: series, first: DRECSerial(energy.lowerBound / WattHours.perDREC + 1),
            last: DRECSerial((energy.upperBound - 1) / WattHours.perDREC + 1))
    }

    /// The D-RECs in both ranges; nil if there are none.
    package func intersection(_ other: DRECRange) -> DRECRange? {
        guard series == other.series else { return nil }
        return DRECRange(
            series: series, first: max(first, other.first), last: min(last, other.last))
    }
}
