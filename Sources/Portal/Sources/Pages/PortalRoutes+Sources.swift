import Client
import GRDB
import HTTPTypes
import Hummingbird
import Ledger
import Localization
import Markup
import Primitives

extension PortalRoutes {
    func addSources(to router: Router<some RequestContext>) {
        InboxRoutes(context).add(to: router)
        get("/my/sources", router) { try await SourcesPage($0).list($0.form) }
        post("/my/sources", router) { try await SourcesPage($0).add($0.values) }
        get("/my/sources/{id}", router) { try await ConnectionPage($0).page($0.id, $0.form) }
        post("/my/sources/{id}", router) { try await ConnectionPage($0).change($0.id, $0.values) }
        get("/my/sources/{id}/findings", router) {
            try await FindingsPage($0).page($0.id, $0.values)
        }
        get("/my/sources/{id}/link", router) { try await LinkPage($0).page($0.id, $0.form) }
        postFiles("/my/sources/{id}/link", router) { try await LinkPage($0).propose($0.id, $1) }
        get("/my/sources/{id}/review", router) { try await LinkReviewPage($0).page($0.id, $0.form) }
        post("/my/sources/{id}/review", router) {
            try await LinkReviewPage($0).decide($0.id, $0.values)
        }
    }
}

/// Access to connections. They belong to the user's own account, which may link its clients'
/// devices too.
extension Visitor {
    var maySeeSources: Bool {
        !isClient && generates && !roles.isDisjoint(with: [.admin, .devices, .metering])
    }
}

extension VisitorPage {
    var mayChangeSources: Bool { visitor.maySeeSources && visitor.roles.contains(.admin) }

    var sourcesRefusal: PortalAnswer {
        .problem(
            Phrase("Sources"),
            visitor.isClient
                ? tr("Add sources in your own account. You can link your clients’ devices there.")
                : tr("Only the administrators of an account with devices can manage its sources."),
            .forbidden)
    }

    func withConnection(_ id: String, _ make: (Connection) async throws -> PortalAnswer)
        async throws -> PortalAnswer
    {
        guard visitor.maySeeSources else { return sourcesRefusal }
        guard let connection = try await routes.store.connection(Int64(id) ?? 0),
            connection.account == visitor.own
        else {
            return .problem(
                Phrase("No such page"), .link(SourcesPage.path, tr("Sources")), .notFound)
        }
        return try await make(connection)
    }

    /// The connection does not run meanwhile, and runs right afterwards.
    func changingConnection(_ id: String, _ make: (Connection) async throws -> PortalAnswer)
        async throws -> PortalAnswer
    {
        guard mayChangeSources else { return sourcesRefusal }
        return try await withConnection(id) { connection in
            try await routes.connections.change(connection.id) {
                try await withConnection(id, make)
            }
        }
    }

    func linker(for connection: Connection) async throws -> SiteLinker {
        SiteLinker(
            connection: connection,
            matcher: try await DeviceMatcher(visitor.own, routes.store, routes.client),
            portalKey: routes.context.keys.portalKey)
    }

    func names(of devices: [DeviceWindow.Device]) async throws -> LinkedNames {
        var owners: [Digest: AccountID] = [:]
        for device in devices { owners[Digest(hex: device.nameHash) ?? .zero] = device.owner }
        return LinkedNames(byHash: try await routes.store.deviceNames(owners))
    }
}

/// The owners' names of linked devices.
struct LinkedNames: Sendable {
    var byHash: [Digest: String] = [:]

    func link(to device: DeviceWindow.Device?) -> HTML {
        guard let device else { return "–" }
        let name: String? = Digest(hex: device.nameHash).flatMap { byHash[$0] }
        return .link("/my/devices/\(device.id)", HTML(user: name ?? "\(device.id)"))
    }
}
