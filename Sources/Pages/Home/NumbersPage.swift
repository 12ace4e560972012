import Catalogue
import Gateway
import Ledger
import Markup
import Primitives
import Wire

/// What was issued and used, by month, country and kind.
struct NumbersPage: Sendable {
    let gateway: any LedgerGateway

    func page() async throws -> Page {
        let status = try await gateway.status()
        let totals = try await gateway.totals()
        let statistics = try await gateway.statistics()
        let energy = totals.energy
        let tiles: [(name: HTML, value: HTML)] = [
            ("Solar energy certified", "\(grouped: energy.certifiedKilowattHours) kWh"),
            ("kWh not used", HTML(Digits.grouped(energy.unused))),
            ("kWh of these for sale", HTML(Digits.grouped(energy.offered))),
            ("kWh used", HTML(Digits.grouped(energy.redeemed))),
            ("kWh retired", HTML(Digits.grouped(energy.retired))),
            ("kWh frozen, not certified", HTML(Digits.grouped(energy.frozen))),
            ("kWh withdrawn, not certified", HTML(Digits.grouped(energy.withdrawn))),
            ("Devices", HTML(Digits.grouped(totals.devices))),
            ("Accounts", HTML(Digits.grouped(totals.accounts))),
            (
                status.base == nil ? "Meter reads" : "Meter reads held here",
                HTML(Digits.grouped(totals.reads))
            ),
            ("Final blocks", HTML(Digits.grouped(status.height.rawValue))),
        ]
        let list = tiles.map { "<div><dt>\($0.name)</dt><dd>\($0.value)</dd></div>\n" as HTML }
        return Page(
            title: "The network in numbers", heading: "The network in numbers",
            body: """
                <dl class="tiles">
                \(list)</dl>
                \(plots(statistics))\(kinds(statistics))
                """,
            json: "/v1/statistics", path: "/numbers", commands: ["drec network status"])
    }

    private func plots(_ statistics: NetworkStatistics) -> HTML {
        let none: HTML = "<p>Nothing has been issued yet.</p>\n"
        return """
            <div class="plots">
            \(HTML.section("By the month of the record", MonthPlot(statistics)?.html ?? none))\
            \(HTML.section("By country", CountryPlot(statistics)?.html ?? none))</div>

            """
    }

    private func kinds(_ statistics: NetworkStatistics) -> HTML {
        let devices = statistics.devicesByKind.sorted { $0.count > $1.count }.map { row in
            [
                HTML.link("/devices?kind=\(row.kind)", HTML(row.kind.label)),
                HTML(Digits.grouped(row.count)),
            ]
        }
        let countries = statistics.devicesByCountry.sorted { $0.count > $1.count }
            .prefix(CountryPlot.shown).map { row in
                let code = row.country.description
                return [
                    HTML.link("/devices?country=\(code)", HTML(CountryNames.label(of: code))),
                    HTML(Digits.grouped(row.count)),
                ]
            }
        let accounts = statistics.accountsByKind.sorted { $0.count > $1.count }.map { row in
            [
                HTML.link("/accounts?kind=\(row.kind)", HTML(row.kind.label)),
                HTML(Digits.grouped(row.count)),
            ]
        }
        return """
            <div class="plots">
            \(HTML.section(
                "Devices",
                HTML.table("By kind", [.text("Kind"), .number("Devices")], devices)
                    + HTML.table(
                        "By country, highest first", [.text("Country"), .number("Devices")],
                        Array(countries))))\
            \(HTML.section(
                "Accounts",
                HTML.table("By kind", [.text("Kind"), .number("Accounts")], accounts)))</div>

            """
    }
}
