package import Claims
package import Client
import LedgerSchema
package import Localization
package import Primitives
package import Verifier

/// A node's answer to whether a proof or a report is good now, which no file can show.
///
/// The amounts only word a change. ``differsToday`` finds every change, also one without words.
package struct TodaysStanding: Sendable {
    /// The raw values are published in JSON.
    package enum Verdict: String, Sendable {
        case valid, doubted, outOfDate
        /// Recalled, frozen or withdrawn, as the file itself shows.
        case faulty
    }

    /// All of these are kWh that the file counts.
    package let total: UInt64
    package let recalled: UInt64
    /// Frozen or withdrawn for another reason.
    package let void: UInt64
    package let doubted: UInt64
    /// Named by a recall that no second reviewer has confirmed.
    package let questioned: UInt64
    /// Backed by other readings than when the file was made.
    package let replaced: UInt64
    /// These four count what happened after a proof was made.
    package private(set) var redeemed: UInt64 = 0
    package private(set) var writtenOff: UInt64 = 0
    package private(set) var transferred: UInt64 = 0
    /// Under registry numbers that the proof shows, and that the registry has cancelled.
    package private(set) var cancelled: UInt64 = 0
    /// Whether a newer report has taken its place.
    package private(set) var isRestated: Bool = false
    /// Whether today's proof, or the report that today's proofs give, differs from the file.
    package var differsToday: Bool = false
    /// Whether the device of a proof without energy is suspended, or its owner is.
    package var isSuspended: Bool = false
    /// Whether some energy is recalled, frozen or withdrawn, and the file does not show that.
    private var hasNewFault: Bool

    /// - Parameters:
    ///   - leftOut: the D-RECs that the file does not count, merged.
    ///   - refills: they count if they came after the file's `block`.
    private init(
        _ parts: [Standing.Part], leftOut: [DRECRange], refills: [V1.Refill], block: UInt64
    ) {
        func counted(where test: (Standing.Part) -> Bool) -> UInt64 {
            parts.filter(test).map(\.range).merged.subtracting(leftOut).kilowattHours
        }
        total = counted { _ in true }
        recalled = counted(where: \.isRecalled)
        void = counted(where: \.isVoid)
        doubted = counted { $0.verdict == .doubted && !$0.isRecalled }
        questioned = counted { !$0.verdict.isFault && $0.notes.contains(.recallProposed) }
        replaced =
            parts.filter { !$0.verdict.isFault }.map(\.range).merged.subtracting(leftOut)
            .intersecting(refills.filter { $0.block.rawValue > block }.map(\.range).merged)
            .kilowattHours
        hasNewFault = recalled + void > 0
    }

    /// - Parameters:
    ///   - today: today's proof of the same subject.
    ///   - parts: the node's own standing, which has the suspensions and open recalls.
    ///   - refills: a proof without readings does not show them.
    package init(
        _ statement: ProofStatement, today: ProofStatement, _ parts: [Standing.Part],
        refills: [V1.Refill], block: UInt64
    ) {
        let shown: [Standing.Part] = statement.standing.flatMap(\.parts)
        self.init(parts, leftOut: [], refills: refills, block: block)
        func added(where test: (Standing.Part) -> Bool) -> UInt64 {
            let known: [DRECRange] = shown.filter(test).map(\.range).merged
            return parts.filter(test).map(\.range).merged.subtracting(known).kilowattHours
        }
        hasNewFault = added(where: \.isRecalled) + added(where: \.isVoid) > 0
        redeemed = added { $0.use == .redeemed }
        writtenOff = added { $0.use == .retired && $0.verdict != .withdrawn }
        let held: [AccountID: [ProofStatement.Holding]] = .init(
            grouping: statement.holdings, by: \.owner)
        for (owner, owned) in Dictionary(grouping: today.holdings, by: \.owner) {
            let earlier: [DRECRange] = held[owner, default: []].map(\.range).merged
            transferred += owned.map(\.range).merged.subtracting(earlier).kilowattHours
        }
        let standing: Set<String> = .init(today.certificates.compactMap(\.numbers))
        let gone: [DRECRange] = statement.certificates.filter {
            $0.numbers.map(standing.contains) == false
        }.map(\.run.range).merged
        // A proof without history omits the numbers of redeemed D-RECs.
        let shownToday: [Standing.Part] = parts.filter {
            today.depth.hasHistory || $0.use != .redeemed
        }
        cancelled = shownToday.map(\.range).merged.intersecting(gone).kilowattHours
    }

    package init(_ report: ClaimReport, _ redemptions: [V1.Redemption], leftOut: [DRECRange]) {
        self.init(
            redemptions.flatMap(\.parts), leftOut: leftOut,
            refills: redemptions.flatMap { $0.refills ?? [] }, block: report.lastBlock)
        isRestated = redemptions.compactMap(\.restatements).joined().contains {
            $0.claim.hex == report.claim
        }
    }

    package var faulty: UInt64 { recalled + void + doubted }

    /// Whether a new report would count other energy.
    package var needsRenewal: Bool { faulty + replaced > 0 }

    package var verdict: Verdict {
        if isRestated || hasNewFault
            || redeemed + writtenOff + transferred + cancelled + replaced > 0
        {
            return .outOfDate
        }
        if recalled + void > 0 { return differsToday ? .outOfDate : .faulty }
        if isSuspended || doubted + questioned > 0 { return .doubted }
        return differsToday ? .outOfDate : .valid
    }

    package var sentence: Phrase {
        switch verdict {
        case .valid where total == 0: Phrase("Valid today: nothing has changed")
        case .valid: Phrase("Valid today: all {total} kWh", ["total": total])
        case .doubted where isSuspended: Phrase("In doubt: the device or its owner is suspended")
        case .doubted:
            Phrase(
                "In doubt: {amount} of its {total} kWh",
                ["amount": doubted + questioned, "total": total])
        case .faulty:
            Phrase(
                "Still faulty: its {total} kWh include {findings}",
                ["total": total, "findings": PhraseValue.list(findings)])
        case .outOfDate: outOfDateSentence
        }
    }

    private var outOfDateSentence: Phrase {
        if isRestated, recalled + void == 0 {
            return Phrase("Out of date: a newer report has replaced it")
        }
        if findings.isEmpty { return Phrase("Out of date: today’s proof differs from the file") }
        if findings.count == 1, recalled > 0 {
            return Phrase(
                "Out of date: {amount} of its {total} kWh are recalled",
                ["amount": recalled, "total": total])
        }
        if findings.count == 1, void > 0 {
            return Phrase(
                "Out of date: {amount} of its {total} kWh are frozen or withdrawn",
                ["amount": void, "total": total])
        }
        return Phrase(
            "Out of date: its {total} kWh include {findings}",
            ["total": total, "findings": PhraseValue.list(findings)])
    }

    /// Each kind of fault or change that some energy has, with its amount.
    private var findings: [PhraseValue] {
        let inDoubt: UInt64 = doubted + questioned
        let kinds: [(amount: UInt64, label: Phrase)] = [
            (recalled, Phrase("{amount} kWh recalled", ["amount": recalled])),
            (void, Phrase("{amount} kWh frozen or withdrawn", ["amount": void])),
            (inDoubt, Phrase("{amount} kWh doubted", ["amount": inDoubt])),
            (
                replaced,
                Phrase("{amount} kWh with other readings since a correction", ["amount": replaced])
            ),
            (redeemed, Phrase("{amount} kWh since redeemed", ["amount": redeemed])),
            (writtenOff, Phrase("{amount} kWh since written off", ["amount": writtenOff])),
            (transferred, Phrase("{amount} kWh since transferred", ["amount": transferred])),
            (cancelled, Phrase("{amount} kWh cancelled by the registry", ["amount": cancelled])),
        ]
        return kinds.filter { $0.amount > 0 }.map(\.label.phraseValue)
    }
}

extension Standing.Part {
    fileprivate var isVoid: Bool { verdict.isFault && !isRecalled && verdict != .doubted }
}

extension ProofStatement.Certificate {
    /// Cancelled D-RECs can be requested again, and then get other numbers.
    fileprivate var numbers: String? { issued.map { _ in "\(run) \(number) \(block)" } }
}
