import Client
import FormData
import Localization
import Markup
import PortalCore
import PortalKit
import Primitives
import Workflows

/// Asks for confirmation before an access ends, and reports what has ended with it.
struct AccessEndingView {
    let model: AccessEnding.Effects
    /// Of the delegates, and of the accounts with a pending recovery.
    let names: AccountNames
    var hasWebhooks: Bool = false

    private var leftovers: KeyRemoval.Leftovers { model.leftovers }

    var page: PortalPage {
        let lead: HTML =
            model.holders[model.key].map {
                tr("{name} will no longer be able to act for this account.", ["name": $0.title])
            }
            ?? tr("This key file will stop working for everyone, including programs.")
        let fields: HTML = .hidden("remove", model.key.hex) + .hidden("sure", "yes") + choices
        let webhooks: HTML =
            hasWebhooks ? .paragraph(tr("The webhooks that this user started will stop.")) : .empty
        return PortalPage(
            Phrase("End this access?"), menu: .people,
            body: .narrow(
                .lead(lead), recoveries, webhooks, sheetWarning,
                .form(.people, tr("Yes, end the access"), isGrave: true, fields),
                .paragraph(.link(.people, tr("No, back")))))
    }

    var result: HTML {
        let others: [HTML] = leftovers.keys.map(title) + leftovers.delegates.map(name)
        let text: HTML =
            others.isEmpty
            ? tr("The access has ended.")
            : tr("The access has ended, along with: {names}.", ["names": HTML.enumeration(others)])
        let cancelled: HTML =
            leftovers.recoveries.isEmpty
            ? .empty : .done(tr("The pending change of the recovery sheet is cancelled."))
        return .done(text) + cancelled + sheetWarning
    }

    private var choices: HTML {
        let people: [PublicKey] = leftovers.keys.filter { model.holders[$0]?.kind == .person }
        let made: [(id: String, title: HTML)] =
            leftovers.keys.filter { !people.contains($0) }.map { ($0.hex, title($0)) }
            + leftovers.delegates.map { ($0.description, name($0)) }
        let ending: HTML = tr(
            "This user also gave access to the following. Each ends too, unless you keep it.")
        let staying: HTML = tr("This user invited the following people, whose access continues.")
        return Self.boxes(
            ending, made.map { ("keep-\($0.id)", tr("Keep {name}", ["name": $0.title])) })
            + Self.boxes(
                staying,
                people.map {
                    ("end-\($0.hex)", tr("Also end the access of {name}", ["name": title($0)]))
                })
    }

    private static func boxes(_ text: HTML, _ boxes: [(name: String, label: HTML)]) -> HTML {
        guard !boxes.isEmpty else { return .empty }
        return .paragraph(text)
            + .fields(
                boxes.map { .init($0.name, "<span>\($0.label)</span>", .check, isRequired: false) })
    }

    private var recoveries: HTML {
        guard !leftovers.recoveries.isEmpty else { return .empty }
        return .paragraph(
            tr(
                "The new recovery sheet that is pending for {names} will be cancelled.",
                ["names": HTML.enumeration(leftovers.recoveries.map(name))]))
    }

    private var sheetWarning: HTML {
        if leftovers.includesTakeoverKey {
            let text: HTML = tr(
                """
                This user made the account’s recovery sheet, and can take the account over with \
                it. If you have a copy, <a>use it now</a>. Otherwise make a new sheet.
                """, link: .recover)
            return .notice(text, .bad)
        }
        guard model.mayHaveSheet else { return .empty }
        return .notice(
            tr(
                """
                Anyone with the recovery sheet can still take the account over. If this user \
                may have a copy, <a>use the sheet yourself</a>. That replaces it, and ends \
                everybody else’s access.
                """,
                link: .recover), .waiting)
    }

    private func title(_ key: PublicKey) -> HTML {
        model.holders[key].map { HTML($0.title) }
            ?? tr("the key file {key}", ["key": key.abbreviation])
    }

    private func name(_ account: AccountID) -> HTML { HTML(user: names[account]) }
}

extension AccessEnding.Choices {
    /// Reads the boxes of an ``AccessEndingView``.
    init(_ values: FormValues) {
        self.init()
        let kept: [String] = values.ticked(withPrefix: "keep-")
        keptKeys = Set(kept.compactMap { PublicKey(hex: $0) })
        keptDelegates = Set(kept.compactMap { AccountID(argument: $0) })
        endedPeople = Set(values.ticked(withPrefix: "end-").compactMap { PublicKey(hex: $0) })
    }
}

extension FormValues {
    /// The names of the ticked boxes that start with a prefix, without it.
    func ticked(withPrefix prefix: String) -> [String] {
        filled.filter { $0.name.hasPrefix(prefix) && $0.value == "yes" }
            .map { String($0.name.dropFirst(prefix.count)) }
    }
}
