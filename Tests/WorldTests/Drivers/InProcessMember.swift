import Client
import Explorer
import Hummingbird
import Ledger
import Logging
import NIOCore
import NodeAPI
import NodeRuntime
import OffChainStore
import PortalAPI
import PortalAutomation
import PortalCore
import PortalSite
import Primitives
import ServiceLifecycle
import Store

@testable import Commands

/// A member's node and portal inside the test process. The chain is not synced to disk.
///
/// Routines have no timers here: they run when a request wakes them, or in `runUntilIdle()`.
struct InProcessMember: Sendable {
    /// Serves reads and submissions.
    let port: Int
    let portalPort: Int
    let services: PortalServices

    /// Serves the only node of the network in `folder` while `body` runs.
    static func run<Value>(
        in folder: String, clock: WallClock, mailer: Mailer? = nil,
        webhooks: (any WebhookTransport)? = nil, _ body: (InProcessMember) async throws -> Value
    ) async throws -> Value {
        var logger = Logger(label: "world")
        logger.logLevel = .error
        let files = try Files(folder)
        let node = try files.node(clock: clock, logger: logger)
        let members = Port(router(node, .members, logger), logger)
        let value = try await running([node.driver, members.server], logger) {
            let port = try await members.number()
            let url = "http://127.0.0.1:\(port)"
            let portalFolder = PortalFiles.folder(files.data)
            try NewFile.makePrivateDirectory(portalFolder)
            var client = NodeClient(publicURL: url, memberURL: url, clock: clock)
            client.localSurvey = StoredSurvey(store: files.chain, clock: clock)
            client.nameAccess = NameAccess(portalPass: node.gateway.portalPass)
            let context = try PortalContext(folder: portalFolder, client: client, logger: logger)
            defer { try? context.store.close() }
            let services = PortalServices(
                context, node: HostNode(node, files.chain, files.profiles),
                channels: NotificationChannels(
                    address: address, mailer: mailer, webhooks: webhooks),
                factors: nil, mode: .test
            ) { try await PlatformUploadTask(job: $0, context.store) }
            await services.prepare()
            let routes = router(node, .portal, logger)
            let settings = PortalSettings(address: address, sponsor: .initiative, contact: nil)
            PortalRoutes.add(to: routes, services, settings)
            let chain = StoredChain(
                network: files.genesis.hash, store: files.chain, registry: files.profiles)
            let platform = EndpointRoutes.add(to: routes, services, settings, chain: chain)
            let portal = Port(routes, logger)
            return try await running([services, platform, portal.server], logger) {
                try await body(
                    InProcessMember(port: port, portalPort: portal.number(), services: services))
            }
        }
        try files.close()
        return value
    }

    /// The portal's URL in links and mail.
    static let address = "http://portal.example"

    static func router(_ node: DRECNode, _ audience: Audience, _ logger: Logger) -> Router<
        BasicRequestContext
    > {
        NodeRunner.router(
            node, audience: audience, site: PublicSite(), events: EventFeed(gateway: node.gateway),
            metrics: PrometheusRegistry(), logger: logger)
    }

    /// Stops the services gracefully, also after a failure: a cancelled HTTP server can trap.
    static func running<Value>(
        _ services: [any Service], _ logger: Logger, _ body: () async throws -> Value
    ) async throws -> Value {
        let group = ServiceGroup(services: services, logger: logger)
        async let served: Void = group.run()
        let result: Result<Value, any Error>
        do { result = .success(try await body()) } catch { result = .failure(error) }
        await group.triggerGracefulShutdown()
        try await served
        return try result.get()
    }

    /// A server on a port that the system chooses.
    struct Port {
        let server: any Service
        private let numbers: AsyncStream<Int>

        init(_ router: Router<BasicRequestContext>, _ logger: Logger) {
            let (numbers, found) = AsyncStream.makeStream(of: Int.self)
            self.numbers = numbers
            server = makePort(
                router, limits: ServerLimits(), address: .hostname("127.0.0.1", port: 0),
                logger: logger
            ) { found.yield($0.localAddress?.port ?? 0) }
        }

        func number() async throws -> Int {
            for await number in numbers { return number }
            throw WorldError("the server did not start")
        }
    }

    private struct Files {
        let data: String
        let genesis: GenesisDocument
        let key: SigningKey
        let chain: ChainStore
        let profiles: ProfileStore
        let safety: SafetyStore

        init(_ folder: String) throws {
            data = folder + "/node"
            genesis = try GenesisFile.load(folder + "/genesis.json")
            key = try KeyFile.load(folder + "/net/keys/node-0/vote.key")
            chain = try ChainStore(
                path: NodeFiles.chain(data), genesis: genesis, creating: false, durable: false)
            profiles = try ProfileStore(path: NodeFiles.registry(data))
            safety = try SafetyStore(
                path: NodeFiles.safety(data), network: genesis.hash, key: key.publicKey,
                creating: nil, durable: false)
        }

        func node(clock: WallClock, logger: Logger) throws -> DRECNode {
            let environment = NodeEnvironment(
                time: { clock.milliseconds }, uptime: SystemClock.uptime,
                random: { UInt64.random(in: 0...UInt64.max) })
            var node = try DRECNode(
                genesis: genesis, store: chain, profiles: profiles,
                authority: DRECNode.Authority(voteKey: key, safety: safety),
                version: ProgramVersion.number, environment: environment, logger: logger)
            let documents = try DocumentStore(path: data + "/documents.sqlite")
            _ = node.addDocuments(
                DocumentSettings(store: documents) { _, _ in nil }, logger: logger)
            return node
        }

        func close() throws {
            try chain.close()
            try profiles.close()
            try safety.close()
        }
    }
}
