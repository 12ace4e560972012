import Client
import Localization
import Markup
import PortalCore
import PortalKit
import Primitives

/// Lists the access that a backup has brought back, with a box for each one that is paused.
struct RestoredAccessView {
    let people: PeopleModel
    /// When a pending recovery sheet would apply.
    let pendingSheet: Timestamp?
    let asksForCodes: Bool

    var page: PortalPage {
        let lead: HTML = tr(
            """
            This portal was restored from a backup, and the ledger may have lost later changes. \
            Access that you ended since may be back.
            """)
        return PortalPage(
            Phrase("Confirm restored access"), menu: .people,
            body: .narrow(
                .lead(lead), unpaused,
                .form(.restoredAccess, tr("Confirm"), paused + .fields(sheet + codes))))
    }

    private var paused: HTML {
        let boxes: [HTML.FormField] = people.members.compactMap { member in
            guard people.paused.contains(member.key), let holder = member.holder else { return nil }
            return .init(
                "confirm-\(member.key.hex)", "<span>\(HTML(holder.title))</span>", .check,
                hint: "\(HTML(member.permissions)) · \(HTML.code(member.key.abbreviation))",
                isRequired: false)
        }
        guard !boxes.isEmpty else { return .empty }
        let text: HTML = tr(
            """
            Tick each one that should work again. Leave out those that were ended, or whose \
            secret was replaced: they stay paused until you end them under People.
            """)
        return .paragraph(text) + .fields(boxes)
    }

    /// The portal does not hold these keys, so it cannot pause them.
    private var unpaused: HTML {
        let files: [HTML] = people.members.filter { $0.holder == nil }.map {
            tr("the key file {key}", ["key": $0.key.abbreviation])
        }
        let all: [HTML] = files + people.delegations.map { HTML(user: people.names[$0.delegate]) }
        guard !all.isEmpty else { return .empty }
        let text: HTML = tr(
            "These are not paused: {names}. If you had ended one, <a>end it again</a>.",
            ["names": HTML.enumeration(all)], link: .people)
        return .notice(text, .waiting)
    }

    private var sheet: [HTML.FormField] {
        guard let pendingSheet else { return [] }
        let label: HTML = tr(
            "Keep the new recovery sheet that applies from {time} (UTC)", ["time": pendingSheet])
        return [
            .init("sheet", label, .check, hint: tr("Otherwise it is cancelled."), isRequired: false)
        ]
    }

    private var codes: [HTML.FormField] {
        let choices: [(String, Phrase)] = [
            ("required", Phrase("Everybody needs a code from an app")),
            ("optional", Phrase("Codes are optional")),
        ]
        let field: HTML.FormField = .init(
            "codes", tr("Two-factor login"), .choice(choices.map { ($0, $1.localized) }))
        return asksForCodes ? [field] : []
    }
}
