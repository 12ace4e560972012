import Client
import Connectors
import GRDB
import Intake
import Localization
import PortalCore
import Primitives

/// Lists a vendor's sites once a week. A listing can span several runs and a quota's pause.
extension VendorRun {
    private static let pageLimit: Int = 1_000

    mutating func listSites() async throws {
        do {
            while connection.listingDue <= store.clock.seconds {
                let number: Int = connection.listingPage
                let page: (sites: [VendorSite], isLast: Bool) = try await request {
                    try await $0.sites(page: number)
                }
                try await add(page.sites, ofPage: number)
                if page.isLast { try await finishListing() }
            }
        } catch let failure as VendorFailure {
            connection.listing = connection.listing + 1
            connection.listingPage = 1
            // A broken list must not keep linked sites from being fetched.
            if try await store.siteCounts(of: connection.id).linked == 0 {
                throw Failure(reason: failure.phrase)
            }
            connection.listingDue = store.clock.seconds + Timestamp.secondsPerDay
            connection.listingProblem = failure.phrase
        }
    }

    private mutating func add(_ sites: [VendorSite], ofPage page: Int) async throws {
        let id: Int64 = connection.id
        let listing: Int = connection.listing
        siteCount = try await store.queue.write { db in
            let insert: Statement = try db.cachedStatement(
                sql: """
                    INSERT INTO site (
                        connection, code, title, capacityWatts, zoneName, listing, firstListing)
                    VALUES (?1, ?2, ?3, ?4, ?5, ?6, ?6)
                    ON CONFLICT DO UPDATE SET title = iif(isErased, '', ?3), capacityWatts = ?4,
                        listing = ?6 WHERE listing != ?6
                    """)
            let before: Int = db.totalChangesCount
            for site in sites {
                try insert.execute(arguments: [
                    id, site.id, site.title.singleLine,
                    site.capacityWatts.flatMap { UInt32(exactly: $0) }, site.zone?.name ?? "",
                    listing,
                ])
            }
            guard sites.isEmpty || page == 1 || db.totalChangesCount > before else {
                throw VendorFailure.invalidResponse(code: "repeated page")
            }
            let count: Int = try Site.filter(Column("connection") == id).fetchCount(db)
            guard count <= Site.limit, sites.isEmpty || page <= Self.pageLimit else {
                throw VendorFailure.invalidResponse(
                    code: "over \(Site.limit) sites or \(Self.pageLimit) pages")
            }
            // In one transaction with its sites, or a page would look repeated after a kill.
            try db.execute(
                literal: "UPDATE connection SET listingPage = \(page + 1) WHERE id = \(id)")
            return count
        }
        connection.listingPage = page + 1
        try await save()
    }

    private mutating func finishListing() async throws {
        let new: Int =
            try await store.count(
                "site WHERE connection = \(connection.id) AND firstListing = \(connection.listing)")
        let notices: [Notice] =
            connection.isListed && new > 0
            ? [
                connection.notice(
                    .sourceNewSites, amount: new, cause: "\(connection.listing)",
                    at: store.clock.now)
            ] : []
        connection.listing = connection.listing + 1
        connection.listingPage = 1
        connection.isListed = true
        connection.listingDue = store.clock.seconds + Self.weekSeconds
        connection.listingProblem = nil
        try await save(notifying: notices)
    }
}
