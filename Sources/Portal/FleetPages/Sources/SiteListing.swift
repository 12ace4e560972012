import FormData
import Localization
import Markup
import PortalCore
import PortalImports
import PortalKit
import Primitives

/// One page of a connection's sites, with the user's search.
struct SiteListing: Sendable {
    enum Order: String, Sendable { case listed }

    static let pageSize: Int = 50

    let location: SortedListing<Order>
    let sites: [Site]
    let total: Int

    static func location(_ path: PortalURL, _ values: FormValues) -> SortedListing<Order> {
        SortedListing(path, values, filters: ["q"], pageSize: pageSize, order: (.listed, false))
    }

    var pager: HTML { location.pager(total: total) }

    var search: HTML {
        guard total > Self.pageSize || location.isFiltered else { return .empty }
        return .filterBar(
            location.path, [.init("q", tr("Site"), .input("search"), value: location["q"])])
    }
}

extension SiteListing {
    init(
        _ stage: Site.Stage, of connection: Connection, at path: PortalURL, _ values: FormValues,
        _ store: PortalStore
    ) async throws {
        location = Self.location(path, values)
        let found: (sites: [Site], total: Int) = try await store.sites(
            of: connection.id, stage, matching: values["q"], offset: location.offset,
            limit: Self.pageSize)
        sites = found.sites
        total = found.total
    }
}

extension Site {
    var cell: HTML {
        if let seriesCell { return seriesCell }
        let facts: [HTML?] = [
            title.isEmpty ? nil : HTML(user: code),
            capacityWatts.map { "\(decimal: $0.thousandth) kW" },
        ]
        return .cell(HTML(user: name), detail: facts.compactMap(\.self).joined(by: " · "))
    }
}
