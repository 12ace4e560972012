import HTTPTypes
import Localization
import Markup
import Primitives

/// One page before it is written out.
struct Page: Sendable {
    /// The window's title.
    let title: Phrase
    /// The first-level heading; nil if it is the title.
    var heading: HTML?
    /// Everything below the heading.
    var body: HTML
    /// The path of the same facts as JSON, or nil.
    var json: String?
    /// Its own path, where other members have the same page.
    var path: String?
    /// Commands that tell the same, without the option of the node to ask. Those of operators take
    /// their node from the environment, as they do elsewhere.
    var commands: [String] = []
    var status: HTTPResponse.Status = .ok
    /// Whether the body has its own heading, over the whole width.
    var isWide = false
    /// How long the page may be kept.
    var lifetime = Lifetime.live
    /// Whether a saved copy can be verified, and so gets a checksum of its text.
    var hasProof: Bool = false

    /// How long a page's facts hold.
    enum Lifetime: String, Sendable {
        /// Named by a hash: kept for a day. Its facts never change, but the way they are shown may,
        /// with the node's next version.
        case final = "public, max-age=86400, immutable"
        /// Named by a number: final too, but another network may be founded at the same address.
        case numbered = "public, no-cache"
        case live = "public, max-age=2"
    }

    /// The page as a node shows it that began from a snapshot. Nearly every page has a list, a
    /// chart or a date from earlier blocks, so none is left to decide this for itself.
    var withoutOlderHistory: Page {
        guard status == .ok, lifetime != .final else { return self }
        let notice: HTML = .notice(
            tr(
                """
                This node lacks older history, so lists, charts and sums may be incomplete. \
                Compare them with another member’s.
                """), .waiting)
        let placed: HTML = isWide ? "<div class=\"wrap\">\(notice)</div>\n" : notice
        var page: Page = self
        page.body = placed + body
        return page
    }

    /// The whole document.
    ///
    /// It says nothing about the node's state or the moment: a final page is the same bytes every
    /// time.
    ///
    /// - Parameters:
    ///   - site: where other members' pages are.
    ///   - own: where this node's pages are, as far as it is known.
    func document(network: String, site: PublicSite, own: WebAddress?) -> HTML {
        let alternate: HTML =
            json.map {
                "<link rel=\"alternate\" type=\"application/json\" href=\"\($0)\">\n"
            } ?? .empty
        let data: HTML =
            json.map { "<p><a href=\"\($0)\">\(tr("This page as JSON"))</a></p>\n" } ?? .empty
        let about = tr("A D-REC is 1 kWh of solar energy. Times are UTC.")
        let source = tr("Shown by one member’s node: compare it with another’s.")
        return HTML.document(
            title: title.localized, head: "\(sharing(own))\(alternate)", home: "/", menu: menu,
            tools: "\(isWide ? .empty : Search.form(isLarge: false))\(loginLink(site))",
            heading: isWide ? nil : heading ?? HTML(title), body: body,
            footer: """
                <p>\(user: network) · \(about) \(source)</p>
                \(help(site))\(elsewhere(site, own))\(details(data + equals(own)))
                """)
    }

    private func details(_ content: HTML) -> HTML {
        guard !content.isEmpty else { return .empty }
        let summary = tr("For programs")
        return "<details class=\"screen\"><summary>\(summary)</summary>\n\(content)</details>\n"
    }

    /// The commands that tell the same.
    private func equals(_ own: WebAddress?) -> HTML {
        guard !commands.isEmpty else { return .empty }
        let node = own.map { " --public \($0.text)" } ?? ""
        let shown = commands.map { command -> HTML in
            let asksNobody = command.hasPrefix("drec verify") || command.hasPrefix("drec node")
            return HTML.code(asksNobody ? command : command + node)
        }
        let line = tr("On the command line: {commands}", ["commands": shown.joined(by: "; ")])
        return "<p class=\"screen\">\(line)</p>\n"
    }

    /// The same page at other members.
    private func elsewhere(_ site: PublicSite, _ own: WebAddress?) -> HTML {
        let others = site.others(than: own)
        guard let path, !others.isEmpty else { return .empty }
        let links = others.map { other -> HTML in
            "<a href=\"\(other.address.text)\(path)\">\(user: other.name)</a>"
        }
        let line = tr("Check at another member: {members}", ["members": links.joined(by: ", ")])
        return "<p class=\"screen\">\(line)</p>\n"
    }

    private func loginLink(_ site: PublicSite) -> HTML {
        if site.isInPortal { return "<a class=\"screen\" href=\"/my\">\(tr("Your account"))</a>" }
        return site.portal.map { "<a class=\"screen\" href=\"\($0)/my\">\(tr("Log in"))</a>" }
            ?? .empty
    }

    private func help(_ site: PublicSite) -> HTML {
        let links: [HTML] =
            ManualLink.links(forPage: path ?? "", status: status.code) + portalLinks(site)
        return "<p class=\"screen\">\(links.joined(by: " · "))</p>\n"
    }

    /// The portal has these pages, so a node without one has no links.
    private func portalLinks(_ site: PublicSite) -> [HTML] {
        guard let portal = site.portalPrefix else { return [] }
        var links = [("", tr("Help")), ("#contact", tr("Contact")), ("#privacy", tr("Privacy"))]
            .map { HTML.link("\(portal)/my/help\($0)", $1) }
        let parts: [Substring] = (path ?? "").split { "/,?".contains($0) }
        let subjects: Set<Substring> = [
            "devices", "accounts", "pages", "projects", "drecs", "redemptions", "recalls",
            "inspections", "offers", "reservations", "verifications", "entries",
        ]
        let isSubject: Bool =
            parts.count > 1 && subjects.contains(parts[0]) && !parts[1].contains("=")
        let about: String = isSubject ? "?about=\(parts[1])" : ""
        links.append(.link("\(portal)/my/report\(about)", tr("Report a problem")))
        return links
    }

    // MARK: Parts of every page

    /// Where the page belongs is marked.
    private var menu: [HTML] {
        Page.menu(at: (path ?? "").dropFirst().prefix { $0 != "/" && $0 != "?" })
    }

    static func menu(at folder: Substring) -> [HTML] {
        places.map { place in
            let mark: HTML = place.folders.contains(folder) ? " aria-current=\"page\"" : .empty
            return "<li><a href=\"\(place.path)\"\(mark)>\(place.name)</a></li>"
        }
    }

    private static let places: [(name: Phrase, path: HTML, folders: Set<Substring>)] = [
        (Phrase("Projects"), "/pages", ["pages"]),
        (Phrase("Certificates"), "/lots", ["lots", "drecs", "offers"]),
        (Phrase("Statements"), "/redemptions", ["redemptions", "retirements", "reservations"]),
        (
            Phrase("Devices"), "/devices",
            ["devices", "find", "projects", "reviews", "verifications"]
        ),
        (Phrase("Participants"), "/accounts", ["accounts", "attestors"]),
        (Phrase("Recalls"), "/recalls", ["recalls", "inspections"]),
        (
            Phrase("Ledger"), "/network",
            ["network", "transactions", "entries", "blocks", "numbers"]
        ),
        (Phrase("Verify"), "/verify", ["verify"]),
        (Phrase("Manual"), "/manual", []),
    ]

    /// Its address.
    static let picture = "/share.png"

    /// What messengers and networks show of a link to the page.
    private func sharing(_ own: WebAddress?) -> HTML {
        let picture: HTML =
            own.map { "<meta property=\"og:image\" content=\"\($0.text)\(Page.picture)\">\n" }
            ?? .empty
        let summary = tr(
            "Where solar energy came from, who owns it, and whether it has been redeemed.")
        return """
            <meta name="description" content="\(summary)">
            <meta property="og:title" content="\(title.localized)">
            <meta property="og:description" content="\(summary)">
            \(picture)
            """
    }
}
