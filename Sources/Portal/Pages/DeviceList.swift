import Catalogue
import Client
import Foundation
import Ledger
import Markup
import Primitives
import Wire

/// An account's devices, a page at a time, and those that somebody looks for.
struct DeviceList: Sendable {
    private static let shown = 20

    let client: NodeClient
    let account: AccountID
    /// What the account calls them, by the hashes that the ledger has.
    let names: [String: String]

    /// Empty where the account has none.
    ///
    /// - Parameter cursor: where the page begins; empty for the first one.
    func section(finding wanted: String, after cursor: String) async throws -> HTML {
        let isSearch = !wanted.isEmpty
        var (devices, next) = (try await found(wanted), String?.none)
        if !isSearch {
            let page = try await client.json(
                NodeClient.address(
                    "/v1/devices",
                    [
                        ("owner", "\(account)"), ("limit", "\(DeviceList.shown)"),
                        ("cursor", cursor.isEmpty ? nil : cursor),
                    ]))
            (devices, next) = (page.items, page["next"]?.string)
        }
        guard isSearch || !devices.isEmpty || !cursor.isEmpty else { return .empty }
        let more: HTML =
            next.map { next -> HTML in
                let address = NodeClient.address("/my/devices", [("after", next)])
                return "<p>\(HTML.link(address, "Next ones"))</p>\n"
            } ?? .empty
        return HTML.section("Registered", search(wanted) + list(devices) + more)
    }

    /// By a number, a part of the account's own name, a country or a kind.
    private func found(_ wanted: String) async throws -> [CanonicalJSON] {
        guard !wanted.isEmpty else { return [] }
        let all = "/v1/devices?owner=\(account)"
        if let id = DeviceID(argument: wanted),
            let device = try await client.jsonIfPresent("/v1/devices/\(id)"),
            device.text("owner") == "\(account)"
        {
            return [device]
        }
        let named = names.filter { $0.value.localizedCaseInsensitiveContains(wanted) }
            .sorted { $0.value.localizedStandardCompare($1.value) == .orderedAscending }
        var devices: [CanonicalJSON] = []
        for (hash, _) in named.prefix(DeviceList.shown) {
            let one = try await client.json("/v1/devices?externalIdHash=\(hash)")
            devices += one.items
        }
        if devices.isEmpty, let country = Country.named(wanted) {
            devices = try await client.all(
                "\(all)&country=\(country.code)", limit: DeviceList.shown)
        }
        let kind = ProtoDeviceKind.choices.first {
            $0.label.localizedCaseInsensitiveContains(wanted)
        }
        if devices.isEmpty, let kind = kind?.name {
            devices = try await client.all("\(all)&kind=\(kind)", limit: DeviceList.shown)
        }
        return devices
    }

    private func search(_ wanted: String) -> HTML {
        """
        <form action="/my/devices" method="get">
        <input name="q" value="\(wanted)" aria-label="Name, number, kind or country" \
        placeholder="Name, kind, country">
        <button type="submit">Find</button></form>

        """
    }

    private func list(_ devices: [CanonicalJSON]) -> HTML {
        guard !devices.isEmpty else {
            return "<p>No devices match. <a href=\"/my/devices\">Show all</a></p>\n"
        }
        return HTML.feed(
            devices.map { device in
                let id = device.text("id")
                let name = names[device.text("externalIdHash")]
                let kind = ProtoDeviceKind(word: device.text("kind"))?.label ?? ""
                let size = (device.number("capacityWatts") ?? 0).thousandth
                let place = device.countryName
                let what: HTML = "\(kind) of \(size) kW"
                return HTML.item(
                    .device, tone: device.text("status") == "active" ? .empty : "spent",
                    HTML.link("/my/devices/\(id)", name.map { HTML(user: $0) } ?? what),
                    [
                        name == nil ? .empty : what, HTML(place),
                        "since \(String(device.text("commissioned").prefix(4)))", HTML(id),
                        device.text("status") == "active" ? .empty : "closed",
                    ], "\(grouped: device.wattHours / 1_000) kWh")
            })
    }
}
