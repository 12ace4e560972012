package import HTTPTypes
package import Localization
package import Markup
package import PortalCore

/// One page of the portal before it is written out.
package struct PortalPage: Sendable {
    let title: String
    package var heading: HTML
    let body: HTML
    package var status = HTTPResponse.Status.ok
    /// Its menu entry.
    var menu: PortalURL?
    /// Seconds after which the browser asks again; nil for a page that stays as it is.
    package var refresh: Int?
    /// The URL that it then loads; nil for its own.
    var refreshTarget: PortalURL?
    /// A line below the heading.
    var subtitle = HTML.empty
    /// Buttons or steps beside the heading.
    var actions = HTML.empty

    func document(for visitor: Visitor?, at path: String = "") -> HTML {
        let target: String = refreshTarget.map { "; url=\($0)" } ?? ""
        let head: HTML =
            refresh.map { "<meta http-equiv=\"refresh\" content=\"\($0)\(target)\">\n" } ?? .empty
        let links: [HTML] = [
            .link(.help, tr("Help")), .link(.help.at("contact"), tr("Contact")),
            .link(.help.at("privacy"), tr("Privacy")), .link("/", tr("Public ledger")),
        ]
        let all: [HTML] = ManualLink.links(forPage: path, status: status.code) + links
        let footer: HTML = "<p>\(all.joined(by: " · ")) · \(tr("Times are UTC."))</p>\n"
        guard let visitor else {
            return HTML.document(
                title: title, head: head, home: PortalURL.overview.text,
                menu: ["<li><a href=\"/\">\(tr("Look up certificates"))</a></li>"], tools: .empty,
                heading: heading, body: body, footer: footer)
        }
        let stall: HTML = tr(
            "The network cannot confirm transactions at the moment. Changes wait until it resumes.")
        var banner: HTML = visitor.isNetworkStalled ? .notice(stall, .waiting) : .empty
        if visitor.nodeLacksHistory {
            let gap: HTML = tr(
                "This portal lacks older history, so lists, sums and exports may be incomplete.")
            banner += .notice(gap, .waiting)
        }
        let navigation = Navigation(visitor: visitor, current: menu)
        return HTML.document(
            title: title, head: head, hasSidebar: true,
            """
            \(navigation.sidebar)<div>\(navigation.searchBar)\
            <main id="main" class="wrap" tabindex="-1">
            \(HTML.title(heading, subtitle: subtitle, actions: actions))\(banner)\(body)</main>
            <footer><div class="wrap">\(footer)</div></footer></div>

            """)
    }
}

extension PortalPage {
    /// - Parameters:
    ///   - menu: its menu entry.
    ///   - hasProblems: whether it shows a form again because of invalid input.
    package init(
        _ title: Phrase, menu: PortalURL? = nil, subtitle: HTML = .empty, actions: HTML = .empty,
        hasProblems: Bool = false, body: HTML
    ) {
        self.init(
            title: title.localized, heading: HTML(title), body: body,
            status: hasProblems ? .unprocessableContent : .ok, menu: menu, subtitle: subtitle,
            actions: actions)
    }

    /// A failure, with what to do about it.
    package static func problem(_ title: Phrase, _ body: HTML, _ status: HTTPResponse.Status)
        -> PortalPage
    {
        var page = PortalPage(
            title, body: "<div class=\"notice bad\" role=\"alert\">\(body)</div>\n")
        page.status = status
        return page
    }
}
