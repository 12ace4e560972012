import Client
import FairShares
import Gateway
import Hummingbird
import Ledger
import LedgerSchema
import Logging
import NodeAPI
import NodeRuntime
import OffChainStore
import Peering
import PortalAPI
import PortalAutomation
import PortalCore
import Primitives
import ServiceLifecycle
import Store
import Wire

extension NodeRunner {
    /// The portal: its port, and what works while nobody looks. Nil if the node has none.
    static func portal(
        _ configuration: NodeConfiguration, _ store: ChainStore, _ profiles: ProfileStore,
        _ erasures: ErasureList, _ ports: HTTPPorts
    ) async throws -> RunningPortal? {
        guard let portal = configuration.portal else { return nil }
        let host: DRECNode = ports.node
        let logger: Logger = ports.logger
        let node: HostNode = HostNode(host, store, profiles)
        let context: PortalContext = try PortalFiles.open(
            configuration, shares: ports.shares,
            survey: StoredSurvey(store: store, clock: .command),
            pass: host.gateway.portalPass, logger: logger)
        try context.store.listErasures { erasures.add($0) }
        let channels: NotificationChannels = NotificationChannels(
            address: portal.link,
            mailer: portal.mail.map {
                Mailer(program: $0, address: portal.link, sender: portal.mailFrom)
            },
            webhooks: portal.webhooks == .off
                ? nil : PortalWebhookTransport(allowsPrivate: portal.webhooks == .any))
        let services: PortalServices = PortalServices(
            context, node: node, channels: channels, factors: portal.factors
        ) { try await PlatformUploadTask(job: $0, context.store) }
        await services.prepare()
        let settings: PortalSettings = PortalSettings(
            address: portal.link, sponsor: portal.sponsor, contact: portal.contact)
        let router: Router<BasicRequestContext> = ports.router(
            for: .portal,
            portal: .init { try await EndpointRoutes.sender(of: $0, services, settings) })
        router.add(middleware: DenialLog(logger: logger))
        Program.portalPages?.add(router, services, settings)
        let platform: PlatformService = EndpointRoutes.add(
            to: router, services, settings, chain: node.chain)
        var limits = ports.limits
        // A file of a slow line may take its time.
        limits.requestSeconds = 1_800
        let server = application(
            router, host: portal.host, port: portal.port, name: "portal", limits: limits,
            logger: logger)
        return RunningPortal(
            portal: services,
            others: [
                platform, ListeningServer(server: server, host: portal.host, port: portal.port),
            ],
            cannotTellVisitorsApart: settings.isSecure && limits.clientHeader == nil)
    }
}

extension HostNode {
    init(_ node: DRECNode, _ store: ChainStore, _ profiles: ProfileStore) {
        self.init(
            ledger: GatewayLedger(gateway: node.gateway),
            chain: StoredChain(
                network: node.gateway.network.hash, store: store, registry: profiles),
            lacksHistory: store.base != nil,
            usesRegistries: { try await node.gateway.usesRegistries() },
            usesEDM: { try await node.gateway.usesEDM() },
            isTrial: { try await node.gateway.isTrial() },
            catchUp: {
                try await node.gateway.catchUp()
                try await node.gateway.awaitErasures()
            },
            mayHaveLostBlocks: { node.gateway.mayHaveLostBlocks(since: $0) },
            awaitNewsOfLostBlocks: { try await node.gateway.awaitNewsOfLostBlocks(since: $0) },
            erasedProfiles: { try await profiles.erasedRoots(unlessCount: $0) },
            devicesWithProfiles: { roots in
                try await store.read { try $0.devices(withProfiles: roots) }
            },
            ownedDevices: { owner in try await store.read { try $0.devices(ownedBy: owner) } },
            deviceProfiles: { devices, time in
                let roots: [Digest] = try await store.read {
                    try $0.profileRoots(ofDevices: devices, at: time)
                }
                return try await profiles.values(of: roots).map { $0 ?? [:] }
            },
            heldDocument: { try await node.gateway.documents?.heldContents(of: $0) },
            salesList: { account, buyer, end, limit in
                try await store.read {
                    try $0.salesList(of: account, buyer: buyer, before: end, limit: limit)
                }
            })
    }
}

/// Where a node keeps what the portal needs.
enum PortalFiles {
    static func folder(_ data: String) -> String { "\(data)/portal" }

    /// Opens the portal's files, and makes them where they are missing.
    static func open(
        _ configuration: NodeConfiguration, shares: ShareBook = ShareBook(),
        survey: (any DeviceSurvey)? = nil, pass: String? = nil,
        logger: Logger = Logger(label: "drec")
    )
        throws -> PortalContext
    {
        let folder = folder(configuration.data)
        try NewFile.makePrivateDirectory(folder)
        var client: NodeClient = NodeClient(
            publicURL: address(configuration.publicHost, configuration.publicPort),
            memberURL: address(configuration.memberHost, configuration.memberPort), clock: .command)
        client.localSurvey = survey
        client.nameAccess = pass.map(NameAccess.init(portalPass:))
        return try PortalContext(folder: folder, client: client, shares: shares, logger: logger)
    }

    /// Of this very node, whatever addresses it listens at.
    private static func address(_ host: String, _ port: Int) -> String {
        let own = ["0.0.0.0": "127.0.0.1", "::": "::1"][host] ?? host
        return "http://\(PeerAddress(host: own, port: port))"
    }
}
