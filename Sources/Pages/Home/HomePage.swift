import Catalogue
import Gateway
import Ledger
import Markup
import Primitives
import Wire

/// The question that people come with, and the network at a glance.
struct HomePage: Sendable {
    let gateway: any LedgerGateway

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
        let used = redemptions.lazy.flatMap(\.value.ranges).compactMap { DRECRange($0) }.first
        let notice = status.notice
        return Page(
            title: "Where solar energy came from", heading: .empty,
            body: """
                \(hero(used ?? lots.first?.range))\
                <div class="wrap">
                \(numbers(totals, statistics))\
                \(notice.isEmpty ? .empty : "<div class=\"card\">\(notice)</div>\n")\
                \(totals.issuedWattHours == 0 ? HomePage.firstSteps : charts(statistics))\
                <div class="grid">
                \(try await uses(redemptions, &renderer))\
                <section class="w6"><h2>Latest activity</h2>
                \(try await renderer.list(Array(transactions)))\
                <p><a href="/transactions">Whole ledger</a> · <a href="/network">Who keeps it</a>
                </p></section></div></div>

                """,
            json: "/v1/status", path: "/", commands: ["drec network status"], isWide: true)
    }

    private func hero(_ example: DRECRange?) -> HTML {
        var hint: HTML = "The number is on your invoice or statement."
        if let example,
            let one = DRECRange(series: example.series, first: example.first, last: example.first)
        {
            hint = "The number is on your invoice or statement, like \(HTML.link(one))."
        }
        return """
            <div class="hero"><div class="wrap">
            <h1>Where did this solar energy come from?</h1>
            <p>Every certificate is 1 kWh from a real solar device. Check who made it, who owns it,
            and whether it has been used.</p>
            <form class="find" action="/search" method="get" role="search">
            <input name="q" type="search" maxlength="200" autocomplete="off" spellcheck="false"
            aria-label="Certificate number or company"
            placeholder="Number or name">
            <button type="submit">Check</button>
            </form>
            <p class="hint">\(hint)</p>
            </div></div>

            """
    }

    private func numbers(_ totals: NetworkTotals, _ statistics: NetworkStatistics) -> HTML {
        let countries = UInt64(statistics.devicesByCountry.count)
        let places: HTML =
            countries == 0
            ? .empty : " in \(Digits.count(countries, "country", "countries"))"
        return """
            <div class="grid up">
            \(HTML.number(
                "\(grouped: totals.energy.certifiedKilowattHours) <small>kWh</small>",
                "certified solar energy"))\
            \(HTML.number(
                "\(grouped: totals.energy.redeemed) <small>kWh</small>", "used by buyers"))\
            \(HTML.number(
                "\(grouped: totals.devices)",
                "solar \(totals.devices == 1 ? "device" : "devices")\(places)"))</div>

            """
    }

    private func charts(_ statistics: NetworkStatistics) -> HTML {
        """
        <div class="grid">
        <section class="w7"><h2>Latest generation by day</h2>
        \(DayPlot(statistics)?.html ?? .empty)\
        <p><a href="/numbers">All numbers</a></p></section>
        <section class="w5"><h2>Where it is made</h2>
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
            ? "<p>Nothing has been used yet.</p>\n" : try await renderer.list(redemptions)
        return """
            <section class="w6"><h2>Latest statements of use</h2>
            \(list)<p><a href="/redemptions">All statements</a></p></section>

            """
    }

    /// What an empty network waits for.
    private static let firstSteps: HTML = """
        <section><h2>Nothing is certified here yet</h2>
        <ol>
        <li>The initiative admits accounts: <code>drec account register --help</code></li>
        <li>Developers register their devices: <code>drec device import devices.xlsx</code></li>
        <li>They send what the devices have generated: <code>drec reads submit june.csv</code></li>
        </ol>
        <p>Each whole kilowatt-hour becomes a certificate, and appears here at once.</p></section>

        """
}
