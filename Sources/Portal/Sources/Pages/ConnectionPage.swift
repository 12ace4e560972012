import Client
import Connectors
import GRDB
import Localization
import Markup
import Primitives

/// Shows one source, and takes its owner's decisions.
struct ConnectionPage: VisitorPage {
    let routes: PortalRoutes
    let visitor: Visitor

    func page(_ id: String, _ form: FormState) async throws -> PortalAnswer {
        try await withConnection(id) { connection in
            let store: PortalStore = routes.store
            let listing: SiteListing = try await SiteListing(
                .linked, of: connection, at: connection.path, form.values, store)
            let changes: [SettledDay] = try await changedDays(of: connection, atMost: 10)
            let counts: SiteCounts = try await store.siteCounts(of: connection.id)
            let view: ConnectionView = ConnectionView(
                connection: connection,
                connector: routes.connections.connectors[connection.kind], counts: counts,
                listing: listing, changes: changes,
                names: try await names(
                    of: listing.sites.compactMap(\.device) + changes.map(\.window.device)),
                backlog: try await backlog(of: connection, counts, stages: [.linked]),
                mayChange: mayChangeSources, form: form, now: routes.context.clock.seconds)
            guard let kind = connection.inboxKind else { return .page(view.page) }
            return try await InboxPage(routes, visitor).page(view, kind)
        }
    }

    func backlog(of connection: Connection, _ counts: SiteCounts, stages: [Site.Stage])
        async throws -> Backlog?
    {
        guard let connector = routes.connections.connectors[connection.kind] else { return nil }
        return try await Backlog(
            VendorQuota(connection, connector, sites: counts.total, routes.store), connector,
            stages: stages)
    }

    func change(_ id: String, _ values: FormValues) async throws -> PortalAnswer {
        try await changingConnection(id) { connection in
            if let answer = try await InboxPage(routes, visitor).change(connection, values) {
                return answer
            }
            if let (question, yes) = Self.question(values), !ConfirmationPage.isConfirmed(values) {
                return ConfirmationPage.page(
                    question, values, to: connection.path, yes, place: SourcesPage.path,
                    back: connection.path, isGrave: true)
            }
            let (store, own): (PortalStore, SQL) = (routes.store, "connection = \(connection.id)")
            switch values["do"] {
            case "credentials": return try await replaceCredentials(of: connection, values)
            case "delete":
                try await routes.connections.delete(connection, by: ownSigner)
                return redirect(to: SourcesPage.path, saying: .done(tr("The source is deleted.")))
            case "fetch":
                try await store.write(
                    """
                    UPDATE connection SET listingDue = 0, recheckDue = 0 WHERE id = \
                    \(connection.id)
                    """,
                    """
                    UPDATE site SET due = 0 WHERE \(own) AND stage = 'linked' AND due > \
                    \(routes.context.clock.seconds)
                    """,
                    "UPDATE finding SET due = 0 WHERE \(own) AND NOT isFinal")
            case "unlink":
                try await store.unlink(
                    try await store.sites(of: connection.id, where: "id = \(Int64(values["site"]))")
                )
            case "acknowledge":
                try await store.write(
                    "DELETE FROM finding WHERE \(own) AND id <= \(Int64(values["through"]))")
            case "replace", "keep":
                try await resume(connection, replacing: values["do"] == "replace")
            default: break
            }
            return .redirect(connection.path)
        }
    }

    private static func question(_ values: FormValues) -> (question: HTML, yes: HTML)? {
        switch values["do"] {
        case "delete":
            (
                tr("Its credentials and links are erased. Recorded readings stay."),
                tr("Delete this source")
            )
        case "unlink":
            (tr("Nothing more is recorded from this site. Recorded readings stay."), tr("Unlink"))
        default: nil
        }
    }

    private func replaceCredentials(of old: Connection, _ values: FormValues) async throws
        -> PortalAnswer
    {
        guard let connector = routes.connections.connectors[old.kind] else {
            return .redirect(old.path)
        }
        var connection: Connection = old
        var credentials: CredentialsForm = CredentialsForm(
            connector: connector, form: FormState(values: values))
        try credentials.read(into: &connection, routes.context.keys.portalKey)
        let counts: SiteCounts = try await routes.store.siteCounts(of: old.id)
        // The same ids are other plants there.
        if connection.host != old.host, counts.total > 0,
            connector.regions.contains(where: { $0.host == old.host })
        {
            credentials.form.problems["region"] =
                Phrase("Add a new source for another region.").localized
        }
        guard !credentials.form.hasProblems else {
            return try await page("\(old.id)", credentials.form)
        }
        (connection.listing, connection.listingPage, connection.listingDue) = (
            old.listing + 1, 1, 0
        )
        try await routes.connections.start(connection, by: ownSigner)
        return .redirect(counts.linked > 0 ? old.path : old.path + "/link")
    }

    private func resume(_ paused: Connection, replacing: Bool) async throws {
        guard paused.state == .paused else { return }
        let store: PortalStore = routes.store
        for devices in try await store.recheckedDevices(of: paused.id).batched(upTo: 1_000)
        where !replacing {
            let days: [SettledDay] = try await store.unhandledDays(of: devices, in: paused.id)
            try await store.markHandled(
                days.filter { $0.handled > 0 }, of: devices, in: paused.id,
                setting: "hasNewDays = 1")
        }
        var resumed: Connection = paused
        (resumed.state, resumed.problem, resumed.acceptsChanges) = (.active, nil, replacing)
        try await store.save(resumed, from: paused)
    }

    private func changedDays(of connection: Connection, atMost limit: Int) async throws
        -> [SettledDay]
    {
        guard connection.state == .paused else { return [] }
        var days: [SettledDay] = []
        for devices in try await routes.store.recheckedDevices(of: connection.id).batched(upTo: 100)
        where days.count < limit {
            days += try await routes.store.unhandledDays(of: devices, in: connection.id)
                .filter(\.isChanged)
        }
        return Array(days.prefix(limit))
    }
}
