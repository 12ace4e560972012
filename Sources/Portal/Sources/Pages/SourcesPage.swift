import Client
import Connectors
import Localization
import Markup
import Primitives

/// Lists an account's sources, and adds one.
struct SourcesPage: VisitorPage {
    static let path: String = "/my/sources"

    let routes: PortalRoutes
    let visitor: Visitor

    func list(_ form: FormState) async throws -> PortalAnswer {
        guard visitor.maySeeSources else { return sourcesRefusal }
        let catalogue: ConnectorCatalogue = routes.connections.connectors
        if mayChangeSources, let connector = catalogue[form.values["vendor"]] {
            return .page(CredentialsForm(connector: connector, form: form).page)
        }
        if mayChangeSources, let kind = Inbox.Kind(rawValue: form.values["vendor"]) {
            return .page(NewInboxView(kind: kind, form: form).page)
        }
        var rows: [(Connection, SiteCounts)] = []
        for connection in try await routes.store.connections(of: visitor.own) {
            rows.append((connection, try await routes.store.siteCounts(of: connection.id)))
        }
        return .page(
            SourcesView(
                rows: rows, catalogue: catalogue, mayAdd: mayChangeSources, notice: form.notice
            )
            .page)
    }

    func add(_ values: FormValues) async throws -> PortalAnswer {
        guard mayChangeSources else { return sourcesRefusal }
        if let kind = Inbox.Kind(rawValue: values["vendor"]) {
            return try await InboxPage(routes, visitor).add(kind, values)
        }
        guard let connector = routes.connections.connectors[values["vendor"]] else {
            return .redirect(Self.path)
        }
        var credentials: CredentialsForm = CredentialsForm(
            connector: connector, form: FormState(values: values))
        var connection: Connection = try await new(connector.name, &credentials.form)
        try credentials.read(into: &connection, routes.context.keys.portalKey)
        guard !credentials.form.hasProblems else { return .page(credentials.page) }
        try await routes.connections.start(connection, by: ownSigner)
        return .redirect(connection.path + "/link")
    }

    /// A connection with the form's name. It is not stored yet.
    func new(_ kind: String, _ form: inout FormState) async throws -> Connection {
        let (name, values): (String, FormValues) = (form.values["name"], form.values)
        let others: [Connection] = try await routes.store.connections(of: visitor.own)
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
