import API
import Client
import Hummingbird
import Logging
import Node
import Peering
import Portal
import Registry
import ServiceLifecycle
import Store

extension NodeRunner {
    /// The portal: its port, and what works while nobody looks.
    static func portal(
        _ portal: NodeConfiguration.Portal, _ configuration: NodeConfiguration,
        _ node: HostNode, _ router: Router<BasicRequestContext>, _ limits: ServerLimits,
        _ logger: Logger
    ) async throws -> [any Service] {
        let authenticator = try PortalFiles.open(configuration, logger: logger)
        let jobs = JobService(
            authenticator, folder: PortalFiles.folder(configuration.data), node: node,
            logger: logger)
        let channels: NotificationChannels = NotificationChannels(
            address: portal.link,
            mailer: portal.mail.map {
                Mailer(program: $0, address: portal.link, sender: portal.mailFrom)
            },
            webhooks: portal.webhooks == .off
                ? nil : PortalWebhookTransport(allowsPrivate: portal.webhooks == .any))
        let housekeeping = Housekeeping(authenticator, jobs: jobs, logger: logger)
        await housekeeping.prepare()
        PortalRoutes(
            authenticator, jobs: jobs, channels: channels, sponsor: portal.sponsor,
            contact: portal.contact
        ).add(to: router)
        var limits = limits
        // A file of a slow line may take its time.
        limits.requestSeconds = 1_800
        let server = application(
            router, host: portal.host, port: portal.port, name: "portal", limits: limits,
            logger: logger)
        return [
            jobs, housekeeping, OrderService(authenticator, jobs: jobs, logger: logger),
            PullService(authenticator, jobs: jobs, logger: logger),
            MintService(authenticator, jobs: jobs, logger: logger),
            NotificationService(authenticator, node: node, channels: channels, logger: logger),
            ListeningServer(server: server, host: portal.host, port: portal.port),
        ]
    }
}

extension HostNode {
    init(_ node: DRECNode, _ store: ChainStore, _ profiles: ProfileStore) {
        self.init(
            ledger: GatewayLedger(gateway: node.gateway),
            catchUp: { try await node.gateway.catchUp() },
            erasedProfiles: { try await profiles.erasedRoots(unlessCount: $0) },
            devicesWithProfiles: { roots in
                try await store.read { try $0.devices(withProfiles: roots) }
            })
    }
}

/// Where a node keeps what the portal needs.
enum PortalFiles {
    static func folder(_ data: String) -> String { "\(data)/portal" }

    /// Opens the portal's files, and makes them where they are missing.
    static func open(_ configuration: NodeConfiguration, logger: Logger = Logger(label: "drec"))
        throws -> Authenticator
    {
        let folder = folder(configuration.data)
        try NewFile.makePrivateDirectory(folder)
        return try Authenticator(
            store: PortalStore(path: "\(folder)/portal.sqlite"),
            client: NodeClient(
                publicURL: address(configuration.publicHost, configuration.publicPort),
                memberURL: address(configuration.memberHost, configuration.memberPort)),
            folder: folder, logger: logger)
    }

    /// Of this very node, whatever addresses it listens at.
    private static func address(_ host: String, _ port: Int) -> String {
        let own = ["0.0.0.0": "127.0.0.1", "::": "::1"][host] ?? host
        return "http://\(PeerAddress(host: own, port: port))"
    }
}
