import Catalogue
import Custody
import Ledger
import Localization
import Markup
import Primitives
import Wire

/// The sidebar and the search bar of a logged-in user.
struct Navigation {
    private struct Link {
        let path: PortalURL
        let icon: Icon
        let name: HTML

        /// Nil if the user has no use for the page.
        init?(_ path: PortalURL, _ icon: Icon, _ name: HTML, if isShown: Bool = true) {
            guard isShown else { return nil }
            self.path = path
            self.icon = icon
            self.name = name
        }
    }

    let visitor: Visitor
    /// The path of the current menu entry.
    let current: PortalURL?

    var sidebar: HTML {
        let back: HTML =
            visitor.isClient
            ? .button(Icon.transfer.html + tr("Back to your own account"), .switchAccount) : .empty
        return """
            <header class="side"><a class="logo" href="\(PortalURL.overview)">\(Icon.logo)D-REC</a>
            <details class="fold"><summary class="button">\(Icon.menu.html)\(tr("Menu"))</summary>\
            </details>
            <nav aria-label="\(tr("Portal"))">\(account)\(back)\(groups)\
            \(HTML.button(Icon.logOut.html + tr("Log out"), .logOut))</nav></header>

            """
    }

    /// Accounts without devices search the public ledger.
    var searchBar: HTML {
        let hint =
            visitor.generates
            ? tr("Search devices, clients, files") : tr("Certificate number or company")
        return """
            <div class="top" role="region" aria-label="\(tr("Search and language"))">
            <form role="search" action="\(visitor.generates ? PortalURL.search.text : "/search")" \
            method="get"><input type="search" name="q" maxlength="200" aria-label="\(hint)" \
            placeholder="\(hint)"></form>
            \(HTML.languageMenu)</div>

            """
    }

    private var hasClients: Bool {
        visitor.maySponsor || visitor.isClient && visitor.ownKind.maySponsor
    }

    private var account: HTML {
        let kind = visitor.isClient ? tr("Client") : HTML(visitor.ownKind.label)
        return """
            <a class="account" href="/accounts/\(visitor.account.description)"><span class="grow">\
            <b>\(user: visitor.accountName)</b> \
            <small>\(kind) · \(visitor.account.description)</small></span></a>

            """
    }

    private var groups: [HTML] {
        let trades = !visitor.judges
        return [
            group(
                .empty, Link(.overview, .home, tr("Overview")),
                Link(.notifications, .bell, tr("Notifications"))),
            group(
                tr("Oversight"),
                Link(
                    .network, .globe, tr("Network"),
                    if: visitor.isInitiative || visitor.isMember),
                Link(.attestations, .check, tr("Attestations"), if: visitor.isAttestor),
                Link(.reviews, .scales, tr("Reviews"), if: visitor.isReviewer),
                Link(.registry, .inbox, tr("Registry"), if: visitor.isRegistry)),
            group(
                tr("Fleet"), Link(.clients, .people, tr("Clients"), if: hasClients),
                Link(.devices, .device, tr("Devices"), if: visitor.generates),
                Link(.readings, .chart, tr("Readings"), if: visitor.generates),
                Link(.sources, .plug, tr("Sources"), if: visitor.maySeeSources),
                Link(.projects, .sun, tr("Projects"), if: visitor.generates),
                Link(
                    .papers, .scales, tr("Device papers"),
                    if: visitor.generates && !visitor.isReviewer && visitor.roles.contains(.devices)
                )),
            group(
                tr("Trading"), Link(.certificates, .document, tr("Certificates"), if: trades),
                Link(.statements, .check, tr("Statements"), if: trades),
                Link(
                    .reports, .chart, tr("Reports"),
                    if: trades && visitor.roles.contains(.trading)),
                Link(.reservations, .inbox, tr("Reservations"), if: trades),
                Link(.market, .tag, tr("Market"), if: trades || visitor.isInitiative),
                Link(
                    .sales, .money, visitor.generates ? tr("Sales") : tr("Purchases"),
                    if: trades && visitor.roles.contains(.trading)),
                Link(
                    .earnings, .chart, tr("Earnings"),
                    if: trades && visitor.generates && visitor.roles.contains(.trading))),
            group(
                tr("Account"), Link(.people, .people, tr("People")),
                Link(.cases, .inbox, tr("Cases"), if: visitor.roles.contains(.admin)),
                Link(.activity, .clock, tr("Activity"))),
            group(
                HTML(user: visitor.name), Link(.settings, .sliders, tr("Settings")),
                Link(.help, .help, tr("Help"))),
        ]
    }

    private func group(_ heading: HTML, _ links: Link?...) -> HTML {
        let shown = links.compactMap(\.self).map { link -> HTML in
            let mark: HTML = link.path == current ? " aria-current=\"page\"" : .empty
            return "<a href=\"\(link.path)\"\(mark)>\(link.icon.html)\(link.name)</a>\n"
        }
        return shown.isEmpty ? .empty : "\(HTML.small(heading))\n\(shown)"
    }
}
