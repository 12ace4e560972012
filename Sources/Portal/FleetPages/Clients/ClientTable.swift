package import FormData
import Foundation
import Intake
import LedgerSchema
import Localization
package import Markup
import PortalCore
import PortalKit
import Primitives
import Wire

/// Clients with their figures: filtered, sorted, paged, or all matches as CSV.
package struct ClientTable {
    enum Sort: String, Sendable {
        case name, devices, issued, expected, available, lastReading
    }

    private let all: [FleetAccount]
    private let listing: SortedListing<Sort>
    private let isExcerpt: Bool

    /// - Parameter excerpt: the number of rows on another page than the clients' own.
    package init(_ clients: [FleetAccount], _ query: FormValues = FormValues(), excerpt: Int? = nil)
    {
        isExcerpt = excerpt != nil
        all = clients
        listing = SortedListing(
            .clients, query, filters: ["q", "in", "status", "year"], pageSize: excerpt ?? 25,
            order: (.issued, true))
    }

    private var matches: [FleetAccount] {
        all.filter { client in
            let status = listing["status"]
            return client.matches(listing["q"])
                && ["", client.country.description].contains(listing["in"])
                && (status.isEmpty
                    || ClientStatus.all(of: client).contains { $0.rawValue == status })
        }.sorted { left, right in
            let byName = left.name.localizedStandardCompare(right.name)
            guard let one = figure(left.totals), let other = figure(right.totals) else {
                return byName == (listing.isDescending ? .orderedDescending : .orderedAscending)
            }
            return one == other
                ? byName == .orderedAscending : (one > other) == listing.isDescending
        }
    }

    private func figure(_ totals: AccountTotals) -> UInt64? {
        switch listing.sort {
        case .name: nil
        case .devices: totals.devices.active
        case .issued: totals.issuedWattHours
        case .expected:
            Percentage(totals.generatedWattHours, of: totals.expectedWattHours)?.value ?? 0
        case .available: totals.held(.available)
        case .lastReading: totals.devices.lastReadingDay?.rawValue ?? 0
        }
    }

    /// Empty without clients.
    package var card: HTML {
        guard let year = all.first?.totals.year else { return .empty }
        let matches = matches
        let columns = [
            listing.column(.text(tr("Client")), by: .name, descendsFirst: false),
            .text(tr("Status")), listing.column(.number(tr("Devices")), by: .devices),
            listing.column(.number(tr("Issued, kWh")), by: .issued),
            listing.column(.number(tr("Of expected")), by: .expected),
            listing.column(.number(tr("Available, kWh")), by: .available),
            listing.column(.number(tr("Last reading")), by: .lastReading),
        ]
        let count = tr("{count} client", plural: "{count} clients", count: matches.count)
        let table = HTML.table(
            tr("Clients"), columns,
            matches.dropFirst(listing.offset).prefix(listing.pageSize).map(row),
            total: matches.count > 1 ? [count, .empty] + figures(matches.map(\.totals)) : nil,
            showsCaption: false, empty: tr("No clients match. <a>Show all</a>", link: listing.path))
        let pager =
            isExcerpt
            ? listing.excerptPager(total: matches.count) : listing.pager(total: matches.count)
        return .card(
            tr("Clients"), note: tr("Issued and expected in {year}", ["year": String(year)]),
            actions: filters, table + pager)
    }

    private var filters: HTML {
        let countries = Set(all.map(\.country.description))
            .map { (value: $0, name: Language.current.country($0)) }
            .sorted { $0.name.localizedStandardCompare($1.name) == .orderedAscending }
        let states = ClientStatus.allCases.map { (value: $0.rawValue, name: $0.phrase.localized) }
        let anywhere = [(value: "", name: Phrase("All countries").localized)]
        return listing.filterBar([
            .init("q", tr("Client name"), .input("search")),
            .init(
                "in", tr("Country"), .choice(anywhere + countries)),
            .init("status", tr("Status"), .choice([("", Phrase("Any status").localized)] + states)),
        ])
    }

    private func row(_ client: FleetAccount) -> [HTML] {
        var cells = figures([client.totals])
        if client.roles != nil, client.totals.devices.active > 0 {
            cells[0] = .link(.devices.with("client", "\(client.id)"), cells[0])
        }
        let invitation = client.invitation.map {
            HTML.button(tr("Create a new invitation link"), .clients, ["link": $0.hex])
        }
        let status =
            ClientStatus.badge(of: client) + (invitation.map { "<div>\($0)</div>" } ?? .empty)
        return [client.heading, status] + cells
    }

    private func figures(_ totals: [AccountTotals]) -> [HTML] {
        func sum(_ figure: (AccountTotals) -> UInt64) -> UInt64 { totals.map(figure).reduce(0, +) }
        return [
            "\(grouped: sum(\.devices.active))",
            "\(grouped: sum { $0.issuedWattHours / WattHours.perDREC })",
            Percentage(sum(\.generatedWattHours), of: sum(\.expectedWattHours))?.html ?? "–",
            "\(grouped: sum { $0.held(.available) })",
            totals.compactMap(\.devices.lastReadingDay).max().map { HTML.date($0) } ?? "–",
        ]
    }

    var csv: [UInt8] {
        let header = [
            "name", "account", "country", "status", "year", "lastReadingDay", "activeDevices",
            "silentDevices", "generatedWattHours", "expectedWattHours", "issuedWattHours",
            "availableKilowattHours",
        ]
        let rows = matches.map { client -> [String] in
            let totals = client.totals
            let figures = [
                totals.devices.active, totals.devices[.silent], totals.generatedWattHours,
                totals.expectedWattHours, totals.issuedWattHours, totals.held(.available),
            ]
            return [
                SpreadsheetCell.guarded(client.name), "\(client.id)", "\(client.country)",
                ClientStatus.all(of: client).map(\.rawValue).joined(separator: " "),
                String(totals.year),
                totals.devices.lastReadingDay.map { Language.plain.day(CivilDay($0)) } ?? "",
            ] + figures.map { String($0) }
        }
        return DelimitedText.bytes(of: [header] + rows)
    }
}

extension FleetAccount {
    /// Its name, which switches to the account if the user may act for it, above country and id.
    package var heading: HTML {
        let name = HTML(user: name)
        let country = Language.current.country(country.description)
        return (roles == nil ? name : switchButton(name))
            + .small("\(country) · \(HTML.link("/accounts/\(id)", HTML(id.description)))")
    }

    package func matches(_ text: String) -> Bool {
        text.isEmpty || AccountID(argument: text) == id
            || name.range(of: text, options: [.caseInsensitive, .diacriticInsensitive]) != nil
    }
}
