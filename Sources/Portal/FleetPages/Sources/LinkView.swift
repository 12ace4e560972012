import FormData
import Foundation
import Localization
import Markup
import PortalCore
import PortalImports
import PortalKit

/// The unlinked sites, each with fields for its device and time zone.
struct LinkView {
    let connection: Connection
    let listing: SiteListing
    let suggestions: [Int64: String]
    let deviceNames: [String]
    let form: FormState

    private var path: PortalURL { .sourceLinks(connection.id) }

    static func waiting(_ connection: Connection, found: Int) -> PortalPage {
        let text: HTML = tr(
            "Asking the vendor for your sites. Found so far: {count}.", ["count": found])
        var page: PortalPage = page(connection, hasProblems: false, .notice(text, .waiting))
        page.refresh = 2
        return page
    }

    private static func page(_ connection: Connection, hasProblems: Bool, _ body: HTML)
        -> PortalPage
    {
        PortalPage(
            Phrase("Link sites"), menu: .sources,
            subtitle: .link(connection.path, HTML(user: connection.name)),
            actions: CredentialsForm.steps(1), hasProblems: hasProblems, body: body)
    }

    var page: PortalPage {
        let incomplete: HTML = .notice(
            .sentences([
                tr("The list of sites is not complete yet."),
                HTML(connection.problem ?? Phrase("The vendor allows no more requests for now.")),
            ]), .waiting)
        let body: HTML =
            listing.total == 0 && !listing.location.isFiltered
            ? .notice(tr("This source has no sites that are not linked."), .neutral)
            : sites + (connection.inbox == nil ? .columns(bulk, unregistered) : bulk)
                + Self.options("devices", deviceNames)
                + Self.options("zones", TimeZone.knownTimeZoneIdentifiers)
        return Self.page(
            connection, hasProblems: form.hasProblems,
            form.notice + (connection.isListed ? .empty : incomplete) + body)
    }

    private var sites: HTML {
        let rows: [[HTML]] = listing.sites.map { site in
            let name: PhraseValue = .user(site.name)
            let problem: HTML? = form.problems["device-\(site.id)"].map {
                "<div class=\"problem\">\($0)</div>"
            }
            return [
                site.cell + (problem ?? .empty) + .hidden("site", "\(site.id)"),
                input(
                    "device-\(site.id)", Phrase("Device of {site}", ["site": name]),
                    suggestions[site.id] ?? "", list: "devices"),
                input(
                    "zone-\(site.id)", Phrase("Time zone of {site}", ["site": name]), site.zoneName,
                    list: "zones"),
            ]
        }
        let columns: [HTML.Column] = [
            .text(tr("Site")), .text(tr("Device")), .text(tr("Time zone")),
        ]
        let position: [HTML] = ["q", "page"].map { .hidden($0, form.values[$0]) }
        return .card(
            connection.inbox != nil
                ? tr("Which counter is which device?") : tr("Which site is which device?"),
            note: connection.inbox != nil
                ? tr(
                    """
                    Link only lifetime counters of solar energy, not power or daily totals. A \
                    device’s counters are added up.
                    """
                )
                : tr(
                    """
                    Devices are suggested by name and capacity. Leave the device empty to skip a \
                    site. Sites with the same device are added up.
                    """), actions: listing.search,
            """
            <form class="whole" action="\(path)" method="post">\(HTML.everyForm)\(position)\
            \(HTML.table(tr("Link sites"), columns, rows, showsCaption: false))\(listing.pager)\
            <div class="fields">\(choices(of: "page"))<div><button class="button primary">\
            \(tr("Preview", context: "button"))</button></div></div></form>

            """)
    }

    private var bulk: HTML {
        let file: HTML.FormField = .init(
            "file", tr("File"), .input("file"),
            hint: tr("Without a file, all sites get their suggested devices."), isRequired: false)
        return .card(
            tr("Link many at once"),
            note: tr(
                "Download the <a>table of sites</a>, fill in the devices, and upload it.",
                link: path.with("table", "sites")),
            .form(
                path, tr("Preview all"), files: true, isPrimary: false,
                .hidden("do", "all") + .field(file) + choices(of: "all")))
    }

    private var unregistered: HTML {
        .card(
            tr("Not registered yet?"),
            .paragraph(
                tr(
                    "Download the sites without a suggestion as a <a>table of devices</a>.",
                    link: path.with("table", "devices")),
                tr(
                    "Complete it, upload it under <a>Devices</a>, and return here.",
                    link: .devices)))
    }

    private func choices(of name: String) -> HTML {
        let zone: HTML.FormField = .init(
            "zone", tr("Time zone of sites without one"),
            hint: tr("The zone in which the vendor counts days, such as Africa/Nairobi."),
            isRequired: false)
        let first: HTML.FormField = .init(
            "from", tr("First day"), .input("date"),
            hint: tr("If empty, after each device’s latest reading, or from its commissioning."),
            isRequired: false)
        if connection.inbox != nil {
            let local: HTML.FormField = .init(
                "zone", tr("Time zone of sites without one"),
                hint: tr("Enter a time zone, such as Africa/Nairobi."), isRequired: false)
            return form.html([Site.scaleField, local], of: name)
                + form.folded(tr("More options"), [first], of: name)
        }
        let lacksZones: Bool = listing.sites.contains { $0.zoneName.isEmpty }
        return (lacksZones ? form.html([zone], of: name) : .empty)
            + form.folded(tr("More options"), lacksZones ? [first] : [first, zone], of: name)
    }

    private func input(_ name: String, _ label: Phrase, _ preset: String, list: String) -> HTML {
        """
        <input type="text" name="\(name)" value="\(form.values.all(name).first ?? preset)" \
        list="\(list)" autocomplete="off" aria-label="\(label.localized)">
        """
    }

    private static func options(_ id: String, _ values: [String]) -> HTML {
        "<datalist id=\"\(id)\">\(values.map { "<option value=\"\($0)\">" as HTML })</datalist>\n"
    }
}
