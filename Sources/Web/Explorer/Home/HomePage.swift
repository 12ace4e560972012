import Gateway
import Ledger
import LedgerSchema
import Localization
import Markup
import Primitives
import Wire

/// The question that people come with, and the network at a glance.
struct HomePage: Sendable {
    let gateway: any LedgerGateway
    let site: PublicSite

    func page() async throws -> Page {
        let status = try await gateway.status()
        let totals = try await gateway.totals()
        let statistics = try await gateway.statistics()
        let redemptions = try await gateway.list(
            ListQuery<RedemptionRecord>(), behind: nil, limit: 4
        ).items
        let lots = try await gateway.list(ListQuery<LotRecord>(), behind: nil, limit: 1).items
        let transactions = try await gateway.list(
            ListQuery<TransactionRecord>(), behind: nil, limit: 16
        ).items.filter(ActivityFeed.isNews).prefix(4)
        var renderer = ListRenderer(gateway)
        let used = (redemptions.flatMap(\.parts) + lots.flatMap(\.standing.parts)).first {
            !$0.verdict.isFault
        }
        let notice = status.notice
        return Page(
            title: Phrase("Where solar energy came from"),
            body: """
                \(hero(used?.range))\
                <div class="wrap">
                \(numbers(totals, statistics))\
                \(notice.isEmpty ? .empty : "<div class=\"card\">\(notice)</div>\n")\
                \(joining)\
                \(totals.issuedWattHours == 0 ? HomePage.firstSteps : charts(statistics))\
                <div class="grid">
                \(try await uses(redemptions, &renderer))\
                <section class="w6"><h2>\(tr("Latest activity"))</h2>
                \(try await renderer.list(Array(transactions)))\
                <p><a href="/transactions">\(tr("Whole ledger"))</a> · \
                <a href="/network">\(tr("Who keeps it"))</a>
                </p></section></div></div>

                """,
            json: "/v1/status", path: "/", commands: ["drec network status"], isWide: true)
    }

    private func hero(_ example: DRECRange?) -> HTML {
        var hint: HTML = tr("The number is on your invoice or statement.")
        if let example,
            let one = DRECRange(series: example.series, first: example.first, last: example.first)
        {
            hint = tr(
                "The number is on your invoice or statement, like {example}.",
                ["example": HTML.link(one)])
        }
        let about = tr(
            """
            Each certificate stands for 1 kWh of reported solar energy. Check who generated it, \
            who reviewed it, and whether it has been redeemed or recalled.
            """
        )
        return """
            <div class="hero"><div class="wrap">
            <h1>\(tr("Where did this solar energy come from?"))</h1>
            <p>\(about)</p>
            \(Search.form(isLarge: true))<p class="hint">\(hint)</p>
            </div></div>

            """
    }

    private var joining: HTML {
        let purpose: HTML = tr(
            "With an account, you can sell certificates for your solar energy, or buy them.")
        return .section(tr("How to join"), .paragraph(.sentences([purpose, firstStepToJoin])))
    }

    private var firstStepToJoin: HTML {
        guard let portal = site.portalPrefix else {
            return tr("Ask one of <a>the network’s members</a> to register you.", link: "/network")
        }
        guard site.takesApplications else {
            return tr(
                "<a>Ask this site’s operator</a> for an invitation.",
                link: "\(portal)/my/help#contact")
        }
        return tr(
            "<a>Open an account</a>, and start as soon as your application is accepted.",
            link: "\(portal)/my/register")
    }

    private func numbers(_ totals: NetworkTotals, _ statistics: NetworkStatistics) -> HTML {
        let countries = UInt64(statistics.devicesByCountry.count)
        let places = tr("{count} country", plural: "{count} countries", count: countries)
        let devices =
            countries == 0
            ? tr("solar device", plural: "solar devices", count: totals.devices)
            : tr(
                "solar device in {countries}", plural: "solar devices in {countries}",
                count: totals.devices, ["countries": places])
        let figures = [
            HTML.number(
                "\(grouped: totals.energy.certifiedKilowattHours) <small>kWh</small>",
                tr("certified solar energy")),
            HTML.number(
                "\(grouped: totals.energy.redeemed) <small>kWh</small>", tr("redeemed by buyers")),
            HTML.number("\(grouped: totals.devices)", devices),
        ]
        return "<div class=\"grid up\">\n\(figures)</div>\n"
    }

    private func charts(_ statistics: NetworkStatistics) -> HTML {
        """
        <div class="grid">
        <section class="w7"><h2>\(tr("Latest generation by day"))</h2>
        \(DayPlot(statistics)?.html ?? .empty)\
        <p><a href="/numbers">\(tr("All numbers"))</a></p></section>
        <section class="w5"><h2>\(tr("Where it is generated"))</h2>
        \(places(statistics))</section></div>

        """
    }

    /// Countries with devices, those with the most energy first.
    private func places(_ statistics: NetworkStatistics) -> HTML {
        let issued = Dictionary(
            uniqueKeysWithValues: statistics.countries.map {
                ($0.country, $0.energy.certifiedWattHours)
            })
        let sorted = statistics.devicesByCountry.sorted { left, right in
            (issued[right.country] ?? 0, left.country) < (issued[left.country] ?? 0, right.country)
        }
        return WorldMap.figure(
            sorted.map { row in
                let energy = (issued[row.country] ?? 0) / WattHours.perDREC
                return WorldMap.Place(
                    country: row.country.description, words: "\(Digits.grouped(energy)) kWh")
            })
    }

    private func uses(
        _ redemptions: [RedemptionRecord], _ renderer: inout ListRenderer
    ) async throws -> HTML {
        let list: HTML =
            redemptions.isEmpty
            ? HTML.paragraph(tr("Nothing has been redeemed yet."))
            : try await renderer.list(redemptions)
        return """
            <section class="w6"><h2>\(tr("Latest redemption statements"))</h2>
            \(list)<p><a href="/redemptions">\(tr("All statements"))</a></p></section>

            """
    }

    /// The steps to an empty network's first certificate.
    private static var firstSteps: HTML {
        let steps = [
            tr(
                "The initiative admits accounts: {command}",
                ["command": HTML.code("drec account register --help")]),
            tr(
                "Developers register their devices: {command}",
                ["command": HTML.code("drec device import devices.xlsx")]),
            tr(
                "They send what the devices have generated: {command}",
                ["command": HTML.code("drec readings submit june.csv")]),
        ].map { "<li>\($0)</li>\n" as HTML }
        return .section(
            tr("Nothing is certified here yet"),
            "<ol>\n\(steps)</ol>\n"
                + .paragraph(
                    tr("Each whole kilowatt-hour of an approved device becomes a certificate."))
        )
    }
}
