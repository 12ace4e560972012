import Client
import Connectors
import FormData
import Localization
import Markup
import PortalCore
import PortalImports
import PortalKit
import Primitives

/// Shows one source, and takes its owner's decisions.
struct ConnectionPage: SourcePage {
    let visit: Visit
    let connections: ConnectionService

    func page(_ id: String, _ form: FormState) async throws -> PortalAnswer {
        try await withConnection(id) { connection in
            let listing: SiteListing = try await SiteListing(
                .linked, of: connection, at: connection.path, form.values, store)
            let changes: [SettledDay] = try await store.changedDays(of: connection, atMost: 10)
            let counts: SiteCounts = try await store.siteCounts(of: connection.id)
            let view: ConnectionView = ConnectionView(
                connection: connection,
                connector: connections.connectors[connection.kind], counts: counts,
                listing: listing, changes: changes,
                names: try await names(
                    of: listing.sites.compactMap(\.device) + changes.map(\.window.device)),
                backlog: try await backlog(of: connection, counts, stages: [.linked]),
                mayChange: visitor.mayChangeSources, form: form, now: context.clock.seconds)
            guard let kind = connection.inboxKind else { return .page(view.page) }
            return try await InboxPage(visit: visit, connections: connections).page(view, kind)
        }
    }

    func backlog(of connection: Connection, _ counts: SiteCounts, stages: [Site.Stage])
        async throws -> Backlog?
    {
        guard let connector = connections.connectors[connection.kind] else { return nil }
        return try await Backlog(
            VendorQuota(connection, connector, sites: counts.total, store), connector,
            stages: stages)
    }

    func change(_ id: String, _ values: FormValues) async throws -> PortalAnswer {
        try await changingConnection(id) { connection in
            if let answer = try await InboxPage(visit: visit, connections: connections).change(
                connection, values)
            {
                return answer
            }
            if let (question, yes) = Self.question(values), !ConfirmationPage.isConfirmed(values) {
                return ConfirmationPage.page(
                    question, values, to: connection.path, yes, place: .sources,
                    back: connection.path, isGrave: true)
            }
            switch values["do"] {
            case "credentials": return try await replaceCredentials(of: connection, values)
            case "delete":
                try await connections.delete(connection, by: ownSigner)
                return redirect(to: .sources, saying: .done(tr("The source is deleted.")))
            case "fetch": try await connections.fetchNow(connection.id)
            case "unlink":
                try await connections.unlink(site: Int64(values["site"]), of: connection.id)
            case "acknowledge":
                try await connections.acknowledgeFindings(
                    through: Int64(values["through"]), of: connection.id)
            case "replace", "keep":
                try await connections.resume(connection, replacing: values["do"] == "replace")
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
        guard let connector = connections.connectors[old.kind] else {
            return .redirect(old.path)
        }
        var connection: Connection = old
        var credentials: CredentialsForm = CredentialsForm(
            connector: connector, form: FormState(values: values))
        try credentials.read(into: &connection, context.keys.portalKey)
        let counts: SiteCounts = try await store.siteCounts(of: old.id)
        // The same ids are other plants there.
        if connection.host != old.host, counts.total > 0,
            connector.regions.contains(where: { $0.host == old.host })
        {
            credentials.form.problems["region"] =
                Phrase("Add a new source for another region.").localized
        }
        let addsDischarge: Bool =
            connection.mayIncludeDischarge(connector, context.keys.portalKey)
            && !old.mayIncludeDischarge(connector, context.keys.portalKey)
        if addsDischarge, counts.linked > 0, values[BatteryQuestion.name] != "yes" {
            credentials.form.problems[BatteryQuestion.name] = BatteryQuestion.problem.localized
        }
        guard !credentials.form.hasProblems else {
            return try await page("\(old.id)", credentials.form)
        }
        try await connections.restart(connection, by: ownSigner)
        return .redirect(counts.linked > 0 ? old.path : .sourceLinks(old.id))
    }
}
