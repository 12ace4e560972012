import Gateway
import Ledger
import LedgerSchema
import Localization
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
            (tr("Solar energy certified"), "\(grouped: energy.certifiedKilowattHours) kWh"),
            (tr("kWh not redeemed"), HTML(Digits.grouped(energy.unused))),
            (tr("kWh of these offered"), HTML(Digits.grouped(energy.offered))),
            (tr("kWh redeemed"), HTML(Digits.grouped(energy.redeemed))),
            (tr("kWh written off"), HTML(Digits.grouped(energy.retired))),
            (tr("kWh recalled or frozen, not certified"), HTML(Digits.grouped(energy.frozen))),
            (
                tr("kWh withdrawn as corrections, not certified"),
                HTML(Digits.grouped(energy.withdrawn))
            ),
            (tr("Devices"), HTML(Digits.grouped(totals.devices))),
            (tr("Accounts"), HTML(Digits.grouped(totals.accounts))),
            (
                status.base == nil ? tr("Meter readings") : tr("Meter readings held here"),
                HTML(Digits.grouped(totals.reads))
            ),
            (tr("Final blocks"), HTML(Digits.grouped(status.height.rawValue))),
        ]
        let list = tiles.map { "<div><dt>\($0.name)</dt><dd>\($0.value)</dd></div>\n" as HTML }
        return Page(
            title: Phrase("The network in numbers"),
            body: """
                <dl class="tiles">
                \(list)</dl>
                \(plots(statistics))\(kinds(statistics))
                """,
            json: "/v1/statistics", path: "/numbers", commands: ["drec network status"])
    }

    private func plots(_ statistics: NetworkStatistics) -> HTML {
        let none: HTML = HTML.paragraph(tr("Nothing has been issued yet."))
        return """
            <div class="plots">
            \(HTML.section(tr("By the month of the record"), MonthPlot(statistics)?.html ?? none))\
            \(HTML.section(tr("By country"), CountryPlot(statistics)?.html ?? none))</div>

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
            .map { row in
                let code = row.country.description
                return [
                    HTML.link("/devices?country=\(code)", HTML(Words.country(code))),
                    HTML(Digits.grouped(row.count)),
                ]
            }
        let accounts = statistics.accountsByKind.sorted { $0.count > $1.count }.map { row in
            [
                HTML.link("/accounts?kind=\(row.kind)", HTML(row.kind.label)),
                HTML(Digits.grouped(row.count)),
            ]
        }
        let byKind = HTML.table(
            tr("By kind"), [.text(tr("Kind")), .number(tr("Devices"))], devices)
        let byCountry = HTML.table(
            tr("By country, highest first"), [.text(tr("Country")), .number(tr("Devices"))],
            countries)
        let sections = [
            HTML.section(tr("Devices"), byKind + byCountry),
            HTML.section(
                tr("Accounts"),
                .table(tr("By kind"), [.text(tr("Kind")), .number(tr("Accounts"))], accounts)),
        ]
        return "<div class=\"plots\">\n\(sections)</div>\n"
    }
}
