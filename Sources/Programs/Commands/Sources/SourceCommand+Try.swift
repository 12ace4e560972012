import ArgumentParser
import Connectors
import Foundation
import Intake
import Primitives

extension SourceCommand {
    struct Try: AsyncParsableCommand {
        static let configuration: CommandConfiguration = CommandConfiguration(
            commandName: "try", abstract: "Check a connector against a vendor's account.",
            discussion: """
                Validates the description, lists the account's sites and shows the daily energy of \
                one. Nothing is recorded, but the requests count against the vendor's quota.

                Example: drec node source try victron --credentials victron-login.json
                """)
        @OptionGroup var vendor: VendorOptions
        @Option(help: "The vendor's id of the site whose energy is shown; default the first.")
        var site: String?
        @Option(help: "A month such as 2026-06; default the last seven days.") var month: MonthDays?
        @Option(help: "The site's time zone; default the vendor's, or else UTC.") var timeZone:
            String?

        func run() async throws {
            let stated: Zone? = try timeZone.map(TimeZoneOption.zone)
            var account: VendorAccount = try vendor.open()
            let connector: Connector = account.connector
            let sites: [VendorSite] = try await account.session.sites()
            if !vendor.json {
                Output.line(
                    "\(connector.title)\(connector.isTried ? "" : " (untried)"): "
                        + sites.count.counted("site"))
                sites.map(\.line).forEach(Output.line)
            }
            var result: [String: CanonicalJSON] = [
                "connector": .string(connector.name), "tried": .boolean(connector.isTried),
                "sites": .array(sites.map(\.json)),
            ]
            if let chosen: VendorSite = try site.map({ try VendorAccount.site($0, among: sites) })
                ?? sites.first
            {
                let zone: Zone = stated ?? chosen.zone ?? .utc
                let today: LocalDay = LocalDay(
                    Timestamp(UInt64(Date.now.timeIntervalSince1970)), in: zone)
                let days: ClosedRange<LocalDay> =
                    month?.days ?? today.advanced(by: -7)...today.advanced(by: -1)
                let energy: [LocalDay: UInt64] = try await account.energy(
                    of: chosen.id, in: zone, on: days)
                result["site"] = .string(chosen.id)
                result["timeZone"] = .string(zone.name)
                result["wattHours"] = .object(
                    energy.reduce(into: [:]) { $0["\($1.key)"] = .unsigned($1.value) })
                if !vendor.json {
                    Output.line("Energy of \(chosen.title), by days in \(zone.name):")
                    for day: LocalDay in days {
                        Output.line("  \(day)  \(DailyReport.text(energy[day]))")
                    }
                }
            }
            if vendor.json { Output.json(.object(result)) }
        }
    }
}

extension VendorSite {
    fileprivate var line: String {
        ["", id, title, capacityWatts.map { "\($0) W" }, zone?.name].compactMap(\.self).joined(
            separator: "  ")
    }

    fileprivate var json: CanonicalJSON {
        [
            "id": .string(id), "title": .string(title),
            "watts": capacityWatts.map(CanonicalJSON.unsigned) ?? .null,
            "timeZone": zone.map { .string($0.name) } ?? .null,
        ]
    }
}
