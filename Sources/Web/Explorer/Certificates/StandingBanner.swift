import Ledger
import LedgerSchema
import Localization
import Markup
import Primitives
import Wire

/// The box at the top of a certificate's page: whether it can still be redeemed, or who did so.
struct StandingBanner {
    private let icon: Icon
    private let tone: HTML
    private let answer: HTML
    private let more: HTML

    init(_ record: ProvenanceRecord, names: inout AccountNames) async throws {
        let parts = record.standing.parts
        let worst = parts.worst
        (icon, tone) = Self.look(of: worst)
        guard parts.amounts.count == 1 else {
            answer = HTML(parts.sentence(about: worst))
            let reasons = parts.amounts.compactMap { parts.explanation(of: $0.verdict) }
            let amounts = parts.amounts.map { parts.label(of: $0, kilowattHours: $1).phraseValue }
            let all = Phrase("In all: {amounts}.", ["amounts": PhraseValue.list(amounts)])
            more =
                HTML(Phrase(sentences: reasons + Self.outlooks(record) + [all]))
                + Self.recalls(record)
            return
        }
        (answer, more) = Self.texts(of: record, owner: try await names.owner(of: record.lots))
    }

    /// The headline and its explanation for a range whose D-RECs all have one verdict.
    private static func texts(of record: ProvenanceRecord, owner: HTML) -> (HTML, HTML) {
        let (parts, total) = (record.standing.parts, record.range.count)
        let belongs = tr(
            "It belongs to {owner}.", plural: "They belong to {owner}.", count: total,
            ["owner": owner])
        let isRegistered = parts.allSatisfy { $0.notes.contains(.registryNumber) }
        switch parts.worst {
        case .withdrawn, .frozen, .doubted:
            let redeemed = parts.filter { $0.use == .redeemed }.kilowattHours
            var sentences =
                [parts.explanation(of: parts.worst)].compactMap(\.self) + outlooks(record)
            if redeemed > 0 {
                sentences.append(
                    Phrase("{amount} kWh of it had been redeemed.", ["amount": redeemed]))
            }
            return (
                "\(parts.label(of: parts.worst)).",
                HTML(Phrase(sentences: sentences)) + recalls(record)
            )
        case .redeemed:
            let answer = tr(
                "Redeemed. It cannot be sold or redeemed again.",
                plural: "Redeemed. They cannot be sold or redeemed again.", count: total)
            return (answer, uses(record, owner))
        case .retired:
            // A retirement at a registry may well be a claim there.
            let runs = record.verified?.certificates ?? []
            let how =
                isRegistered && runs.allSatisfy { $0.retired != nil }
                ? tr("Retired by the registry.") : tr("Written off.")
            let effect = tr(
                "Nobody can redeem it.", plural: "Nobody can redeem them.", count: total)
            return (.sentences([how, effect]), tr("Last held by {owner}.", ["owner": owner]))
        case .requested:
            let effect = tr(
                "It cannot move until the registry has answered.",
                plural: "They cannot move until the registry has answered.", count: total)
            return (tr("Valid, and requested from a registry."), .sentences([belongs, effect]))
        case .offered where parts.allSatisfy { $0.notes.contains(.inEscrow) }:
            return (tr("Valid, and in escrow for a buyer."), belongs)
        case .offered:
            let isExpired = parts.allSatisfy { $0.notes.contains(.offerExpired) }
            return (
                isExpired
                    ? tr("Valid, but the offer has expired.") : tr("Valid, and offered for sale."),
                belongs
            )
        case .available:
            let registry = isRegistered ? tr("Registry certificates cover this energy.") : .empty
            return (tr("Valid, and not redeemed yet."), .sentences([belongs, registry]))
        }
    }

    /// Links to the first recalls that freeze the D-RECs, and to their replacements.
    private static func recalls(_ record: ProvenanceRecord) -> HTML {
        let lots: [LotRecord] = record.lots.filter {
            $0.standing.parts.contains(where: \.isRecalled)
        }
        let recalls: [HTML] = Set(lots.compactMap(\.recall)).sorted().prefix(3).map {
            tr(
                "Read <a>recall {number}</a>.", ["number": String($0.rawValue)],
                link: "/recalls/\($0.rawValue)")
        }
        let replacements: [HTML] = Set(lots.compactMap(\.replacedBy)).sorted().prefix(3).map {
            tr(
                "They were replaced or settled in <a>entry {number}</a>.",
                ["number": String($0.rawValue)], link: "/entries/\($0.rawValue)")
        }
        let isNamed: Bool = record.standing.parts.contains { $0.notes.contains(.recallProposed) }
        let list: [HTML] = isNamed ? [tr("See <a>the recalls</a>.", link: "/recalls")] : []
        return (recalls + replacements + list).map { " " + $0 }.joined(by: .empty)
    }

    /// How the freeze ends, if that is the same for all frozen energy; the history has each part.
    private static func outlooks(_ record: ProvenanceRecord) -> [Phrase] {
        let outlooks = Set(record.freezes.map(\.outlook))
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

    /// The beneficiary, with the period and country of consumption.
    private static func uses(_ record: ProvenanceRecord, _ owner: HTML) -> HTML {
        guard let use = record.redemptions.first, record.redemptions.count == 1 else {
            return tr(
                "By {owner}, in {count} statement.", plural: "By {owner}, in {count} statements.",
                count: record.redemptions.count, ["owner": owner])
        }
        let value = use.value
        return tr(
            "{beneficiary}, for electricity used {during} ({country}) · <a>statement {number}</a>",
            [
                "beneficiary": use.claim, "during": use.during,
                "country": Words.country(value.location), "number": String(use.entry.rawValue),
            ], link: "/redemptions/\(use.entry.rawValue)")
    }

    /// - Parameter id: by which the browser checks it.
    func html(checking id: String) -> HTML {
        """
        <div class="answer \(tone)">\(icon.badge(tone))
        <span><strong>\(answer)</strong>\(more)</span>
        <a class="button primary screen" href="\(VerifierPage.path)?id=\(id)">\
        \(tr("Verify in this browser"))</a></div>

        """
    }
}
