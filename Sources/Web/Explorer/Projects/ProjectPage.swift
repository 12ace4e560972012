import Gateway
import HTTPTypes
import Ledger
import LedgerSchema
import Localization
import Markup
import Primitives
import Wire

/// The catalogue of projects, and a project's page.
struct ProjectPage: Sendable {
    static let path: String = "/pages"
    private static let monthsShown: Int = 12
    private static let devicesShown: Int = 6

    let gateway: any LedgerGateway
    let site: PublicSite

    func list(_ asked: PageRequest) async throws -> Page {
        let query: MarketQuery
        do { query = try MarketQuery(parsing: asked.list) } catch {
            let body: HTML =
                .notice(HTML(error.phrase), .bad) + .paragraph(.link(Self.path, tr("Clear all")))
            return Page(title: Phrase("Projects"), body: body, status: .badRequest)
        }
        let search: MarketSearch = MarketSearch(
            at: Self.path, query, try await gateway.market?.search(query) ?? MarketResults())
        return Page(
            title: Phrase("Projects"), body: search.form + search.cards { $0.terms(buying($0)) },
            json: MarketSearch.url("/v1/market", query), path: Self.path,
            commands: ["drec project search"])
    }

    private func buying(_ listing: MarketListing) -> HTML {
        guard let portal = site.portalPrefix else { return .empty }
        let number: UInt64 = listing.number.rawValue
        return listing.offer == nil
            ? .linkButton("\(portal)/my/market?page=\(number)", tr("Request to buy"))
            : .linkButton("\(portal)/my/market/\(number)", tr("View offer"))
    }

    func page(_ asked: PageRequest) async throws -> Page {
        let number: LogIndex = try asked.entry(Phrase("Enter an entry’s number, such as 12."))
        guard let market = gateway.market, let listing = try await market.page(number),
            let page = listing.page
        else {
            return Notices.notFound(
                Phrase("Project page"),
                hint: .paragraph(
                    tr(
                        """
                        It may have been erased. Its certificates and sales remain valid. \
                        <a>Show all projects</a>.
                        """,
                        link: Self.path)))
        }
        var names: AccountNames = AccountNames(gateway)
        let months: [CivilMonth: UInt64] = try await market.generation(of: listing)
        let countries: [WorldMap.Place] = listing.devices.origins.countries.map(\.description)
            .sorted().map { .init(country: $0, words: "") }
        let map: HTML = .card(
            tr("Where it is"), note: HTML(user: page.presentation.region),
            WorldMap.figure(countries, isCloseUp: true))
        let least: UInt64 = page.presentation.minimumKilowattHours
        let buy: HTML = .card(
            tr("Certificates"),
            note: least > 0 ? tr("The minimum order is {amount} kWh.", ["amount": least]) : .empty,
            listing.terms(buying(listing)))
        let parts: [HTML] = [
            try await warnings(listing, &names), header(listing, page),
            figures(listing, page, months),
            .split(story(page), aside: map), .split(chart(months), aside: buy),
            .split(try await devices(listing), aside: try await reviews(listing, &names)),
        ]
        return Page(
            title: Phrase(verbatim: page.presentation.name),
            body: "<div class=\"wrap\">\(parts)</div>", json: "/v1" + page.path,
            path: page.path, isWide: true)
    }

    private func warnings(_ listing: MarketListing, _ names: inout AccountNames) async throws
        -> HTML
    {
        let count: Int = listing.devices.suspended.count
        let devices: HTML = tr(
            "{count} device is suspended. Its certificates are not for sale here.",
            plural: "{count} devices are suspended. Their certificates are not for sale here.",
            count: count)
        return try await names.suspension(of: listing.seller) + listing.recallNotice
            + (count > 0
                ? .notice(
                    "\(devices) \(DeviceRanges(listing.devices.suspended.sorted()).text)", .bad)
                : .empty)
    }

    private func header(_ listing: MarketListing, _ page: MarketListing.Page) -> HTML {
        let owner: HTML = .link("/accounts/\(listing.seller.id)", listing.sellerName)
        return """
            <div class="cols showcase"><div class="stack">
            <p class="soft">\(HTML.link(Self.path, tr("Projects"))) / \(listing.countryNames)</p>
            <h1>\(user: page.presentation.name)</h1>
            \(HTML.lead(tr("Owned by {owner}.", ["owner": owner])))\(listing.badges)
            \(HTML.row(listing.options.isEmpty ? .empty : buying(listing)))</div>
            \(listing.cover(isSmall: false))</div>

            """
    }

    private func figures(
        _ listing: MarketListing, _ page: MarketListing.Page, _ months: [CivilMonth: UInt64]
    ) -> HTML {
        let people: UInt64 = page.presentation.peopleServed
        let generated: UInt64 = months.values.reduce(0, +) / WattHours.perDREC
        return .stats([
            people == 0
                ? .empty
                : .stat(tr("People served"), "\(grouped: people)", note: tr("Stated by the owner")),
            .stat(
                tr("Devices"), "\(grouped: listing.devices.all.count)",
                note: "\(decimal: listing.devices.watts.thousandth) kW"),
            .stat(
                tr("Generated"), "\(grouped: generated)", unit: "kWh",
                note: tr("Recorded on the ledger")),
            listing.isStockUnknown
                ? .stat(tr("Available now"), tr("Unknown"))
                : .stat(tr("Available now"), "\(grouped: listing.kilowattHours)", unit: "kWh"),
        ])
    }

    private func story(_ page: MarketListing.Page) -> HTML {
        let goals: [HTML] = page.presentation.goals.sorted().map {
            .status("<b>\($0.rawValue)</b> \($0.phrase)", .good)
        }
        let photos: [HTML] = page.photos.dropFirst().map {
            .link(page.path(ofPhoto: $0), page.image($0, isSmall: true))
        }
        let parts: [HTML] = [
            .prose(page.presentation.story),
            goals.isEmpty ? .empty : "<h3>\(tr("Sustainable Development Goals"))</h3>",
            .row("\(goals)"),
            photos.isEmpty
                ? .empty : "<h3>\(tr("Photos"))</h3><div class=\"gallery\">\(photos)</div>",
        ]
        return .card(tr("Story"), note: tr("Stated by the owner"), "\(parts)")
    }

    private func chart(_ months: [CivilMonth: UInt64]) -> HTML {
        let title: Phrase = Phrase("Generation by month")
        guard let last = months.keys.max() else {
            return .card(HTML(title), .paragraph(tr("Nothing yet")))
        }
        let shown: [CivilMonth] = (0..<Self.monthsShown).reversed().map {
            CivilMonth(ordinal: last.ordinal - UInt32($0))
        }
        let bars: [BarChart.Bar] = shown.map { month in
            BarChart.Bar(
                Language.current.shortMonthName(month.month), months[month] ?? 0,
                title: "\(Language.current.month(month)): \(Words.energy(months[month] ?? 0))")
        }
        return .card(
            HTML(title), note: tr("kWh, up to {month}", ["month": last]),
            BarChart(bars, places: 3, summary: title.localized).html)
    }

    private func devices(_ listing: MarketListing) async throws -> HTML {
        var records: [DeviceRecord] = []
        for id in listing.devices.all.devices.prefix(Self.devicesShown) {
            if let record = try await gateway.device(id) { records.append(record) }
        }
        var renderer: ListRenderer = ListRenderer(gateway, for: listing.seller.id)
        let all: HTML = .folded(tr("All its devices"), .paragraph(HTML(listing.devices.all.text)))
        return try await renderer.section(
            tr("Solar devices"), records, listing.devices.all.count > records.count ? all : .empty)
    }

    private func reviews(_ listing: MarketListing, _ names: inout AccountNames) async throws -> HTML
    {
        let devices: MarketListing.Devices = listing.devices
        var lines: [HTML] = [
            try await names.verification(of: listing.seller),
            .paragraph(
                tr(
                    "Independently reviewed devices: {reviewed} of {total}.",
                    ["reviewed": devices.reviewed, "total": devices.all.count])),
        ]
        for review in devices.reviews.values.sorted(by: { $0.entry > $1.entry }) {
            lines.append(try await names.review(review))
        }
        return .card(tr("Who reviewed it"), "\(lines)")
    }
}
