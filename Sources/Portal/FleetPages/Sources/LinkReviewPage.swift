import Client
import Connectors
import FormData
import Intake
import Localization
import Markup
import PortalCore
import PortalImports
import PortalKit
import Primitives

/// Shows proposed links with their last week's energy, and takes the owner's confirmation.
struct LinkReviewPage: SourcePage {
    let visit: Visit
    let connections: ConnectionService

    func page(_ id: String, _ form: FormState) async throws -> PortalAnswer {
        guard visitor.mayChangeSources else { return sourcesRefusal }
        return try await withConnection(id) { connection in
            let counts: SiteCounts = try await store.siteCounts(of: connection.id)
            guard counts.proposed > 0 else { return .redirect(connection.path) }
            let listing: SiteListing = try await SiteListing(
                .proposed, of: connection, at: .sourceReview(connection.id), form.values, store)
            let devices: [DeviceWindow.Device] = listing.sites.compactMap(\.device)
            let today: LocalDay = LocalDay(context.clock.now, in: .utc)
            let shared: Set<UInt64> = try await store.devicesWithSeveralSites(
                among: devices.map(\.number), in: connection.id)
            return .page(
                LinkReviewView(
                    connection: connection, listing: listing, count: counts.proposed,
                    fingerprint: try await store.proposalFingerprint(of: connection),
                    days: try await store.days(of: listing.sites, on: LocalDay(number: 0)...today),
                    capacities: try await client.devices(devices.map(\.id))
                        .mapValues(\.capacityWatts),
                    shared: shared, names: try await names(of: devices),
                    backlog: try await ConnectionPage(visit: visit, connections: connections)
                        .backlog(of: connection, counts, stages: [.proposed, .linked]),
                    isFetching: connection.state == .active
                        && connection.nextRun <= context.clock.seconds,
                    asksAboutBatteries: try await asksAboutBatteries(connection), form: form
                ).page)
        }
    }

    func decide(_ id: String, _ values: FormValues) async throws -> PortalAnswer {
        try await changingConnection(id) { connection in
            guard values["do"] == "confirm" else {
                try await connections.discardProposals(
                    site: Int64(values["site"]), of: connection.id)
                let isLeft: Bool = try await store.siteCounts(of: connection.id).proposed > 0
                return .redirect(
                    isLeft ? .sourceReview(connection.id) : .sourceLinks(connection.id))
            }
            let problem: Phrase? =
                if try await store.proposalFingerprint(of: connection) != values["links"] {
                    Phrase("The links have changed meanwhile. Check them again.")
                } else if values["unclaimed"] != "yes" {
                    Phrase("Confirm this, or discard the links and choose a later first day.")
                } else { nil }
            if let problem {
                return try await page(id, FormState(problems: ["unclaimed": problem.localized]))
            }
            if values[BatteryQuestion.name] != "yes", try await asksAboutBatteries(connection) {
                return try await page(
                    id,
                    FormState(problems: [BatteryQuestion.name: BatteryQuestion.problem.localized]))
            }
            try await linker(for: connection).confirm()
            return redirect(
                to: connection.path,
                saying: .done(
                    tr("The sites are linked. Their certificates now arrive by themselves.")))
        }
    }

    private func asksAboutBatteries(_ connection: Connection) async throws -> Bool {
        guard let connector = connections.connectors[connection.kind] else {
            return try await store.proposesDischarge(in: connection.id)
        }
        return connection.mayIncludeDischarge(connector, context.keys.portalKey)
    }
}
