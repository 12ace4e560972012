import Ledger
import LedgerSchema
import Localization
import Markup
import PortalCore
import Primitives
import Wire

/// The sidebar and the search bar of a logged-in user.
struct Navigation {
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
            <nav aria-label="\(tr("Portal"))">\(account)\(back)\(entries)</nav></header>

            """
    }

    /// Accounts without devices search the public ledger.
    var searchBar: HTML {
        let hint =
            visitor.generates
            ? tr("Search devices, clients, files") : tr("Certificate number or company")
        return """
            <div class="top" role="region" aria-label="\(tr("Search, language and logging out"))">
            <form role="search" action="\(visitor.generates ? PortalURL.search.text : "/search")" \
            method="get"><input type="search" name="q" maxlength="200" aria-label="\(hint)" \
            placeholder="\(hint)"></form>
            \(HTML.languageMenu)\(logOut)</div>

            """
    }

    /// Phones show only the icon, which leaves room for the search field.
    private var logOut: HTML {
        let label: HTML = tr("Log out")
        return """
            <form action="\(PortalURL.logOut)" method="post">\(HTML.everyForm)\
            <button class="button" type="submit" aria-label="\(label)">\(Icon.logOut.html)\
            <span class="wide">\(label)</span></button></form>
            """
    }

    private var account: HTML {
        let kind = visitor.isClient ? tr("Client") : HTML(visitor.ownKind.label)
        return """
            <a class="account" href="/accounts/\(visitor.account.description)"><span class="grow">\
            <b>\(user: visitor.accountName)</b> \
            <small>\(kind) · \(visitor.account.description)</small></span></a>

            """
    }

    private var entries: HTML {
        let menu: PortalMenu = PortalMenu(for: visitor)
        let open: HTML = menu.more.contains { $0.path == current } ? " open" : .empty
        let personal: [PortalMenu.Entry] = [
            PortalMenu.Entry(.settings, .sliders, tr("Settings")),
            PortalMenu.Entry(.help, .help, tr("Help")),
        ]
        return """
            \(menu.main.map(link))<details class="more"\(open)>\
            <summary>\(Icon.dots.html)\(tr("More"))\(Icon.down.html)</summary>
            <div>\(menu.more.map(link))</div></details>
            \(HTML.small(HTML(user: visitor.name)))
            \(personal.map(link))
            """
    }

    private func link(_ entry: PortalMenu.Entry) -> HTML {
        let mark: HTML = entry.path == current ? " aria-current=\"page\"" : .empty
        return "<a href=\"\(entry.path)\"\(mark)>\(entry.icon.html)\(entry.name)</a>\n"
    }
}
