import API
import Client
import Hummingbird
import Logging
import Peering
import Portal
import ServiceLifecycle

extension NodeRunner {
    /// The portal: its port, and what works while nobody looks.
    static func portal(
        _ portal: NodeConfiguration.Portal, _ configuration: NodeConfiguration,
        _ router: Router<BasicRequestContext>, _ limits: ServerLimits, _ logger: Logger
    ) throws -> [any Service] {
        let entrance = try PortalFiles.open(configuration)
        let jobs = JobService(
            entrance, folder: PortalFiles.folder(configuration.data),
            mailer: Mailer(program: portal.mail, address: portal.link, logger: logger),
            logger: logger)
        PortalRoutes(
            entrance, jobs: jobs, address: portal.link, sponsor: portal.sponsor
        ).add(to: router)
        var limits = limits
        // A file of a slow line may take its time.
        limits.requestSeconds = 1_800
        let server = application(
            router, host: portal.host, port: portal.port, name: "portal", limits: limits,
            logger: logger)
        return [
            jobs, OrderService(entrance, jobs: jobs, logger: logger),
            PullService(entrance, jobs: jobs, logger: logger),
            MintService(entrance, jobs: jobs, logger: logger),
            ListeningServer(server: server, host: portal.host, port: portal.port),
        ]
    }
}

/// Where a node keeps what the portal needs.
enum PortalFiles {
    static func folder(_ data: String) -> String { "\(data)/portal" }

    /// Opens the portal's files, and makes them where they are missing.
    static func open(_ configuration: NodeConfiguration) throws -> Entrance {
        let folder = folder(configuration.data)
        try NewFile.makePrivateDirectory(folder)
        return try Entrance(
            store: PortalStore(path: "\(folder)/portal.sqlite"),
            client: NodeClient(
                publicURL: address(configuration.publicHost, configuration.publicPort),
                memberURL: address(configuration.memberHost, configuration.memberPort),
                namesCodes: false),
            folder: folder)
    }

    /// Of this very node, whatever addresses it listens at.
    private static func address(_ host: String, _ port: Int) -> String {
        let own = ["0.0.0.0": "127.0.0.1", "::": "::1"][host] ?? host
        return "http://\(PeerAddress(host: own, port: port))"
    }
}
