package import Claims
package import Client
import LedgerSchema
package import Localization
package import Primitives

/// A node's answer to whether the energy of a proof or a report is good now, which no file can
/// show.
package struct TodaysStanding: Sendable {
    /// The raw values are published in JSON.
    package enum Verdict: String, Sendable {
        case valid, doubted, outOfDate
    }

    /// All of these are kWh that the file counts.
    package let total: UInt64
    package let recalled: UInt64
    /// Frozen or withdrawn for another reason.
    package let void: UInt64
    package let doubted: UInt64
    /// Named by a recall that no second reviewer has confirmed.
    package let questioned: UInt64
    /// Whether a newer report has taken its place.
    package private(set) var isRestated: Bool = false

    /// - Parameter leftOut: the D-RECs that the file does not count, merged.
    package init(_ parts: [Standing.Part], leftOut: [DRECRange] = []) {
        func counted(where test: (Standing.Part) -> Bool) -> UInt64 {
            parts.filter(test).map(\.range).merged.subtracting(leftOut).kilowattHours
        }
        total = counted { _ in true }
        recalled = counted(where: \.isRecalled)
        void = counted { $0.verdict.isFault && !$0.isRecalled && $0.verdict != .doubted }
        doubted = counted { $0.verdict == .doubted && !$0.isRecalled }
        questioned = counted { !$0.verdict.isFault && $0.notes.contains(.recallProposed) }
    }

    package init(_ report: ClaimReport, _ redemptions: [V1.Redemption], leftOut: [DRECRange]) {
        self.init(redemptions.flatMap(\.parts), leftOut: leftOut)
        isRestated = redemptions.compactMap(\.restatements).joined().contains {
            $0.claim.hex == report.claim
        }
    }

    package var faulty: UInt64 { recalled + void + doubted }

    package var verdict: Verdict {
        if isRestated || recalled + void > 0 { return .outOfDate }
        return doubted + questioned > 0 ? .doubted : .valid
    }

    package var sentence: Phrase {
        if recalled > 0 {
            return Phrase(
                "Out of date: {amount} of its {total} kWh are recalled",
                ["amount": recalled, "total": total])
        }
        if void > 0 {
            return Phrase(
                "Out of date: {amount} of its {total} kWh are frozen or withdrawn",
                ["amount": void, "total": total])
        }
        if isRestated { return Phrase("Out of date: a newer report has replaced it") }
        guard verdict == .doubted else {
            return Phrase("Valid today: all {total} kWh", ["total": total])
        }
        return Phrase(
            "In doubt: {amount} of its {total} kWh",
            ["amount": doubted + questioned, "total": total])
    }
}
