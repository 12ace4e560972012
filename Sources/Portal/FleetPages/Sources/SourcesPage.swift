import Client
import Connectors
import FormData
import Localization
import Markup
import PortalCore
import PortalImports
import PortalKit
import Primitives

/// Lists an account's sources, and adds one.
struct SourcesPage: SourcePage {
    let visit: Visit
    let connections: ConnectionService

    func list(_ form: FormState) async throws -> PortalAnswer {
        guard visitor.maySeeSources else { return sourcesRefusal }
        let catalogue: ConnectorCatalogue = connections.connectors
        if visitor.mayChangeSources, let connector = catalogue[form.values["vendor"]] {
            return .page(CredentialsForm(connector: connector, form: form).page)
        }
        if visitor.mayChangeSources, let kind = Inbox.Kind(rawValue: form.values["vendor"]) {
            return .page(NewInboxView(kind: kind, form: form).page)
        }
        var rows: [(Connection, SiteCounts)] = []
        for connection in try await store.connections(of: visitor.own) {
            rows.append((connection, try await store.siteCounts(of: connection.id)))
        }
        return .page(
            SourcesView(
                rows: rows, catalogue: catalogue, mayAdd: visitor.mayChangeSources,
                notice: form.notice
            )
            .page)
    }

    func add(_ values: FormValues) async throws -> PortalAnswer {
        guard visitor.mayChangeSources else { return sourcesRefusal }
        if let kind = Inbox.Kind(rawValue: values["vendor"]) {
            return try await InboxPage(visit: visit, connections: connections).add(kind, values)
        }
        guard let connector = connections.connectors[values["vendor"]] else {
            return .redirect(.sources)
        }
        var credentials: CredentialsForm = CredentialsForm(
            connector: connector, form: FormState(values: values))
        var connection: Connection = try await new(connector.name, &credentials.form)
        try credentials.read(into: &connection, context.keys.portalKey)
        guard !credentials.form.hasProblems else { return .page(credentials.page) }
        try await connections.start(connection, by: ownSigner)
        return .redirect(.sourceLinks(connection.id))
    }

    /// A connection with the form's name. It is not stored yet.
    func new(_ kind: String, _ form: inout FormState) async throws -> Connection {
        let name: String = form.values["name"]
        let values: FormValues = form.values
        let others: [Connection] = try await store.connections(of: visitor.own)
        values.checkLengths(["name": Connection.nameLimit], &form.problems)
        if name.isEmpty || others.contains(where: { $0.name == name }) {
            form.problems["name"] = Phrase("Enter a name that no other source has.").localized
        } else if others.count >= Connection.limit {
            form.problems["name"] =
                Phrase("An account can have {limit} sources.", ["limit": Connection.limit])
                .localized
        }
        return Connection(
            id: Seal.random(6).reduce(1) { $0 << 8 | Int64($1) },
            accountNumber: visitor.own.rawValue,
            kind: kind, name: name)
    }
}
