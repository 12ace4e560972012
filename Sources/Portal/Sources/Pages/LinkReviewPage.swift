import Client
import GRDB
import Intake
import Localization
import Markup
import Primitives

/// Shows proposed links with their last week's energy, and takes the owner's confirmation.
struct LinkReviewPage: VisitorPage {
    let routes: PortalRoutes
    let visitor: Visitor

    func page(_ id: String, _ form: FormState) async throws -> PortalAnswer {
        guard mayChangeSources else { return sourcesRefusal }
        return try await withConnection(id) { connection in
            let store: PortalStore = routes.store
            let counts: SiteCounts = try await store.siteCounts(of: connection.id)
            guard counts.proposed > 0 else { return .redirect(connection.path) }
            let listing: SiteListing = try await SiteListing(
                .proposed, of: connection, at: connection.path + "/review", form.values, store)
            let devices: [DeviceWindow.Device] = listing.sites.compactMap(\.device)
            let today: LocalDay = LocalDay(routes.context.clock.now, in: .utc)
            let shared: [UInt64] = try await store.read(
                """
                SELECT deviceNumber FROM site WHERE deviceNumber IN \(list: devices.map(\.number))
                    AND connection = \(connection.id) GROUP BY deviceNumber HAVING count(*) > 1
                """
            ) { $0[0] }
            return .page(
                LinkReviewView(
                    connection: connection, listing: listing, count: counts.proposed,
                    fingerprint: try await fingerprint(of: connection),
                    days: try await store.days(of: listing.sites, on: LocalDay(number: 0)...today),
                    capacities: try await routes.client.devices(devices.map(\.id))
                        .mapValues(\.capacityWatts),
                    shared: Set(shared), names: try await names(of: devices),
                    backlog: try await ConnectionPage(routes, visitor)
                        .backlog(of: connection, counts, stages: [.proposed, .linked]),
                    isFetching: connection.state == .active
                        && connection.nextRun <= routes.context.clock.seconds,
                    form: form
                ).page)
        }
    }

    func decide(_ id: String, _ values: FormValues) async throws -> PortalAnswer {
        try await changingConnection(id) { connection in
            guard values["do"] == "confirm" else {
                let one: SQL = Int64(values["site"]).map { "id = \($0)" } ?? "TRUE"
                try await routes.store.unlink(
                    try await routes.store.sites(
                        of: connection.id, where: "stage = 'proposed' AND \(one)"))
                let isLeft: Bool = try await routes.store.siteCounts(of: connection.id).proposed > 0
                return .redirect(connection.path + (isLeft ? "/review" : "/link"))
            }
            let problem: Phrase? =
                if try await fingerprint(of: connection) != values["links"] {
                    Phrase("The links have changed meanwhile. Check them again.")
                } else if values["unclaimed"] != "yes" {
                    Phrase("Confirm this, or discard the links and choose a later first day.")
                } else { nil }
            if let problem {
                return try await page(id, FormState(problems: ["unclaimed": problem.localized]))
            }
            try await linker(for: connection).confirm()
            return redirect(
                to: connection.path,
                saying: .done(
                    tr("The sites are linked. Their certificates now arrive by themselves.")))
        }
    }

    /// Identifies the proposals, so that a user confirms only those that were shown.
    private func fingerprint(of connection: Connection) async throws -> String {
        let links: [String] = try await routes.store.read(
            """
            SELECT printf('%d %d %d %s;', id, deviceNumber, firstDay, zoneName) FROM site
            WHERE connection = \(connection.id) AND stage = 'proposed' ORDER BY id
            """
        ) { $0[0] }
        return Digest.sha256(Array(links.joined().utf8)).hex
    }
}
