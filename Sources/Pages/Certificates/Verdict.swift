import Catalogue
import Ledger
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
        let holdings = Story.holdings(in: record)
        guard let only = holdings.first, holdings.count == 1 else {
            let free = holdings.filter { !$0.status.isSpent }.reduce(0) { $0 + $1.count }
            (icon, tone) = (.clock, "waiting")
            answer =
                free == 0
                ? "None of them can be sold or claimed again."
                : free == record.range.count
                    ? "Valid, and not used yet."
                    : "\(grouped: free) of \(grouped: record.range.count) are not used yet."
            more = Story.parts(of: record)
            return
        }
        let owner = try await names.owner(of: record.lots)
        let it: HTML = isOne ? "It" : "They"
        let belongs: HTML = "\(it) \(isOne ? "belongs" : "belong") to \(owner)"
        switch only.status {
        case .redeemed:
            (icon, tone) = (.check, "spent")
            answer = "Used. \(it) cannot be sold or claimed again."
            more = Verdict.uses(record, owner)
        case .active, .listed:
            (icon, tone) = (.check, "good")
            answer =
                only.status == .listed
                ? "Valid, and offered for sale." : "Valid, and not used yet."
            more = belongs + "."
        case .retired:
            (icon, tone) = (.cross, "waiting")
            answer = "Taken out of circulation. Nobody can use \(isOne ? "it" : "them")."
            more = "Retired by \(owner)."
        case .registryLocked:
            (icon, tone) = (.check, "good")
            answer = "Valid, and not used yet."
            more = belongs + ", as a part of an official registry’s certificates."
        case .unspecified, .UNRECOGNIZED:
            (icon, tone) = (.clock, "waiting")
            answer = "\(HTML(only.status.label))."
            more = belongs + "."
        }
    }

    /// Who used them, where and for which time.
    private static func uses(_ record: ProvenanceRecord, _ owner: HTML) -> HTML {
        guard let use = record.redemptions.first, record.redemptions.count == 1 else {
            return "By \(owner), in \(record.redemptions.count) statements."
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
