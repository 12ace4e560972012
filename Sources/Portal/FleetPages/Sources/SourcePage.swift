import Client
import HTTPTypes
import Ledger
import Localization
import Markup
import PortalCore
import PortalImports
import PortalKit
import Primitives

/// A page about sources of readings.
protocol SourcePage: VisitorPage {
    var connections: ConnectionService { get }
}

extension SourcePage {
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
        guard let connection = try await store.connection(Int64(id) ?? 0),
            connection.account == visitor.own
        else {
            return .problem(
                Phrase("No such page"), .link(.sources, tr("Sources")), .notFound)
        }
        return try await make(connection)
    }

    /// The connection does not run meanwhile, and runs right afterwards.
    func changingConnection(_ id: String, _ make: (Connection) async throws -> PortalAnswer)
        async throws -> PortalAnswer
    {
        guard visitor.mayChangeSources else { return sourcesRefusal }
        return try await withConnection(id) { connection in
            try await connections.change(connection.id) {
                try await withConnection(id, make)
            }
        }
    }

    func linker(for connection: Connection) async throws -> SiteLinker {
        SiteLinker(
            connection: connection,
            matcher: try await DeviceMatcher(visitor.own, store, client),
            portalKey: context.keys.portalKey)
    }

    /// A link outlasts the delegation behind it, but the name of the client's device is private.
    func names(of devices: [DeviceWindow.Device]) async throws -> LinkedNames {
        var owners: [Digest: AccountID] = [:]
        let hasClients: Bool = devices.contains { $0.owner != visitor.own }
        let clients: [AccountID: KeyRoles] =
            hasClients ? try await client.clientRoles(of: visitor.own) : [:]
        for device in devices where device.owner == visitor.own || clients[device.owner] != nil {
            owners[Digest(hex: device.nameHash) ?? .zero] = device.owner
        }
        return LinkedNames(byHash: try await store.deviceNames(owners))
    }
}

/// The owners' names of linked devices.
struct LinkedNames: Sendable {
    var byHash: [Digest: String] = [:]

    func link(to device: DeviceWindow.Device?) -> HTML {
        guard let device else { return "–" }
        let name: String? = Digest(hex: device.nameHash).flatMap { byHash[$0] }
        return .link(.device(device.id), HTML(user: name ?? "\(device.id)"))
    }
}
