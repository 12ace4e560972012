import Catalogue
import Ledger
import Localization
import Markup
import Primitives
import Wire

/// The answer that people look a certificate up for: whether it can still be used, and who did.
struct Verdict {
    private let icon: Icon
    private let tone: HTML
    private let answer: HTML
    private let more: HTML

    init(_ record: ProvenanceRecord, names: inout AccountNames) async throws {
        let isOne = record.range.count == 1
        let parts = record.standing.parts
        let worst = parts.worst
        (icon, tone) = Verdict.look(of: worst)
        guard parts.amounts.count == 1 else {
            let count = record.standing.count(of: worst)
            answer = """
                \(grouped: count) of \(grouped: record.range.count) kWh \
                \(count == 1 ? "is" : "are") \(worst.label.lowercased()).
                """
            let reasons = parts.amounts.compactMap(\.verdict.explanation?.localized)
            let all = "In all: \(Words.amounts(of: parts))."
            more = HTML((reasons + Verdict.outlooks(record) + [all]).joined(separator: " "))
            return
        }
        let owner = try await names.owner(of: record.lots)
        let it: HTML = isOne ? "It" : "They"
        let belongs: HTML = "\(it) \(isOne ? "belongs" : "belong") to \(owner)"
        switch worst {
        case .withdrawn, .frozen, .doubted:
            answer = "\(worst.label)."
            let used = parts.filter { $0.use == .redeemed }.kilowattHours
            let before: HTML = used == 0 ? .empty : " \(grouped: used) kWh of it had been redeemed."
            let sentences = [worst.explanation?.localized ?? ""] + Verdict.outlooks(record)
            more = "\(sentences.joined(separator: " "))\(before)"
        case .redeemed:
            answer = "Used. \(it) cannot be sold or claimed again."
            more = Verdict.uses(record, owner)
        case .retired:
            answer = "Taken out of circulation. Nobody can use \(isOne ? "it" : "them")."
            more = "Last held by \(owner)."
        case .requested:
            answer = "Valid, and requested from a registry."
            more = belongs + ", and cannot move until the registry has answered."
        case .offered:
            let isExpired = parts.allSatisfy { $0.notes.contains(.offerExpired) }
            answer =
                isExpired ? "Valid, but the offer has expired." : "Valid, and offered for sale."
            more = belongs + "."
        case .available:
            let isOfficial = parts.allSatisfy { $0.notes.contains(.registryNumber) }
            answer = "Valid, and not used yet."
            more =
                belongs + (isOfficial ? ", as a part of an official registry’s certificates." : ".")
        }
    }

    /// How the freeze ends, if that is the same for all frozen energy; the history has each part.
    private static func outlooks(_ record: ProvenanceRecord) -> [String] {
        let outlooks = Set(record.freezes.map(\.outlook.localized))
        return outlooks.count == 1 ? Array(outlooks) : []
    }

    private static func look(of verdict: Standing.Verdict) -> (icon: Icon, tone: HTML) {
        switch verdict {
        case .withdrawn, .frozen, .doubted: (.cross, "bad")
        case .redeemed: (.check, "spent")
        case .retired: (.cross, "waiting")
        case .requested: (.clock, "waiting")
        case .offered, .available: (.check, "good")
        }
    }

    /// Who used them, where and for which time.
    private static func uses(_ record: ProvenanceRecord, _ owner: HTML) -> HTML {
        guard let use = record.redemptions.first, record.redemptions.count == 1 else {
            return "By \(owner), in \(record.redemptions.count.counted("statement"))."
        }
        let value = use.value
        return """
            \(user: value.beneficiary), for electricity used in \
            \(CountryNames.name(of: value.location)) \(use.during) · \
            \(HTML.link("/redemptions/\(use.entry.rawValue)", "statement \(use.entry.rawValue)"))
            """
    }

    /// - Parameter id: by which the browser checks it.
    func html(checking id: String) -> HTML {
        """
        <div class="answer \(tone)">\(icon.badge(tone))
        <span><strong>\(answer)</strong>\(more)</span>
        <a class="button screen" href="\(VerificationPage.path)?id=\(id)">Verify in this
        browser</a></div>

        """
    }
}
