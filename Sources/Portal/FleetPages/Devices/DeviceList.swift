import Client
package import FormData
import Foundation
import Intake
import Ledger
package import LedgerSchema
import Localization
import Markup
import PortalCore
import PortalImports
package import PortalKit
import Primitives
import Wire

/// One page of the devices of an account and its clients.
package struct DeviceList: Sendable {
    package typealias Listing = SortedListing<FleetQuery.Order>

    struct Row: Sendable {
        let device: V1.FleetDevice
        /// Known only for devices that were registered or read through this portal.
        let name: String?
    }

    struct Owner: Sendable {
        let id: AccountID
        let name: String
        let roles: KeyRoles
    }

    let listing: Listing
    /// The current account, then its clients.
    let owners: [Owner]
    var rows: [Row] = []
    package var total = 0
    /// The state of each row's approval; empty on a network without approvals.
    var approvals: [DeviceID: HTML] = [:]
    /// Whether too many names match for the node to filter and sort them.
    var isByNameOnly = false

    package static func listing(_ query: FormValues, pageSize: Int = 50) -> Listing {
        Listing(
            .devices, query, filters: ["q", "client", "kind", "status"], pageSize: pageSize,
            order: (.id, false))
    }

    func owner(of row: Row) -> Owner? { owners.first { $0.id == row.device.owner } }
}

/// Finds devices. Their names are private and only in the portal; all else is in the node.
package struct DeviceFinder: Sendable {
    /// A search that matches a whole fleet loads only so many names for its first pages.
    private static let firstNames: Int = 1_000

    private let store: PortalStore
    private let client: NodeClient
    private let list: DeviceList
    private var query: FleetQuery
    /// The devices that the search text selects by name, if the query cannot hold them.
    private var named: [Digest]?
    /// The number of further matches, which are not loaded.
    private var moreNamed: Int = 0
    private let loadsAllNames: Bool

    package init(
        _ listing: DeviceList.Listing, _ loader: FleetLoader, clients: [FleetAccount],
        exports: Bool = false
    )
        async throws
    {
        let visitor = loader.visitor
        let own = DeviceList.Owner(
            id: visitor.account, name: visitor.accountName, roles: visitor.roles)
        let others = clients.map {
            DeviceList.Owner(id: $0.id, name: $0.name, roles: $0.roles ?? [])
        }
        .sorted { $0.name.localizedStandardCompare($1.name) == .orderedAscending }
        loadsAllNames = exports || listing.offset > Self.firstNames - listing.pageSize
        store = loader.store
        client = loader.client
        list = DeviceList(listing: listing, owners: [own] + others)
        let chosen = list.owners.map(\.id).first { $0.description == listing["client"] }
        query = FleetQuery(chosen.map { TotalsQuery($0) } ?? loader.scope)
        query.order = listing.sort
        query.isDescending = listing.isDescending
        query.kind = ProtoDeviceKind(word: listing["kind"]).flatMap {
            $0 == .unspecified ? nil : $0
        }
        query.activity = DeviceActivity(rawValue: listing["status"])
        if chosen == nil, !listing["client"].isEmpty {
            named = []
        } else if !listing["q"].isEmpty {
            try await search(listing["q"], among: chosen.map { [$0] } ?? list.owners.map(\.id))
        }
    }

    /// The text is a device's number or a part of its name; failing that, a country or a type.
    private mutating func search(_ text: String, among owners: [AccountID]) async throws {
        // The device of a number may also be among the later names, and must count once.
        let limit: Int = loadsAllNames || DeviceID(argument: text) != nil ? .max : Self.firstNames
        var hashes = try await store.devices(named: text, of: owners, limit: limit)
        if hashes.count == limit {
            moreNamed = try await store.countDevices(named: text, of: owners) - limit
        }
        // The portal has not seen the names of devices that were registered elsewhere.
        if hashes.isEmpty, let name = ExternalID(text) {
            let found: [ExternalID: [ResolvedDevice]] = try await client.devices(
                named: [name], among: client.namings(of: owners.sorted()))
            for device in found[name] ?? [] {
                try await store.remember([(device.nameHash, name.text)], of: device.owner)
                hashes.append(device.nameHash)
            }
        }
        if let id = DeviceID(argument: text),
            let device = try await client.find(.device(id)),
            owners.contains(device.owner), let hash = device.externalIdHash
        {
            hashes = [hash] + hashes.filter { $0 != hash }
        }
        let kind = ProtoDeviceKind.allCases.first {
            $0 != .unspecified && $0.label.localizedCaseInsensitiveContains(text)
        }
        if (1...FleetQuery.hashLimit).contains(hashes.count) {
            query.externalIDHashes = hashes
        } else if hashes.isEmpty, let country = Country.named(text) {
            query.country = country.code
        } else if hashes.isEmpty, let kind, query.kind == nil || query.kind == kind {
            query.kind = kind
        } else {
            named = hashes
        }
    }

    package func page() async throws -> DeviceList {
        try await page(offset: list.listing.offset, count: list.listing.pageSize)
    }

    /// All matches. They are read in the order of their numbers, which new readings cannot change
    /// between two pages.
    func writeCSV(to send: Download.Sink) async throws {
        var finder = self
        finder.query.order = .id
        finder.query.isDescending = false
        let count = named == nil ? FleetQuery.counts.upperBound : FleetQuery.hashLimit
        let header = [
            "name", "device", "ownerName", "owner", "kind", "country", "capacityWatts",
            "commissioned", "activity", "lastReading", "wattHours",
        ]
        try await send(DelimitedText.bytes(of: [header]))
        var offset = 0
        var total = 0
        repeat {
            let page = try await finder.page(offset: offset, count: count)
            try await send(page.rows.flatMap { DelimitedText.line(cells($0)).utf8 })
            offset = offset + count
            total = page.total
        } while offset < total
    }

    private func cells(_ row: DeviceList.Row) -> [String] {
        let device = row.device
        return [
            SpreadsheetCell.guarded(row.name ?? ""), "\(device.id)",
            SpreadsheetCell.guarded(list.owner(of: row)?.name ?? ""), "\(device.owner)",
            "\(device.kind)", "\(device.country)", "\(device.capacityWatts)",
            "\(device.commissioned)", device.activity.rawValue,
            device.lastReading?.description ?? "", "\(device.wattHours)",
        ]
    }

    private func page(offset: Int, count: Int) async throws -> DeviceList {
        var list = list
        var query = query
        query.offset = offset
        query.count = count
        let hashes = named.map { Array($0.dropFirst(offset).prefix(count)) }
        if let hashes {
            guard !hashes.isEmpty else { return list }
            query = FleetQuery(query.scope)
            query.externalIDHashes = hashes
            query.count = count
            list.isByNameOnly = true
        }
        let fleet = try await client.get(.fleet(query))
        let inOrder = hashes?.compactMap { hash in fleet.items.first { $0.externalIdHash == hash } }
        let names = try await store.deviceNames(
            Dictionary(fleet.items.map { ($0.externalIdHash, $0.owner) }) { $1 })
        list.rows = (inOrder ?? fleet.items).map {
            .init(device: $0, name: names[$0.externalIdHash])
        }
        list.total = named.map { $0.count + moreNamed } ?? fleet.total
        return list
    }
}
