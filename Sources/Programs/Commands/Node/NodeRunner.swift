import Client
import Explorer
import FairShares
import Foundation
import Gateway
import Hummingbird
import Ledger
import Logging
import Metrics
import NIOCore
import NodeAPI
import NodeRuntime
import OffChainStore
import Peering
import Primitives
import Replica
import ServiceLifecycle
import Store
import UnixSignals
import Wire

/// Puts a node together and runs it until it is told to stop.
enum NodeRunner {
    /// - Parameter locked: called once no other node can be using the directory.
    static func run(_ configuration: NodeConfiguration, locked: () -> Void = {}) async throws {
        if let name = SignatureSelfTest.firstFailure() { throw NodeError.signatureProfile(name) }
        let logger = makeLogger(configuration)
        let site = try site(configuration)
        let metrics = PrometheusRegistry()
        MetricsSystem.bootstrap(metrics)
        try FileOwner.check(configuration.data)
        let lock = try DirectoryLock(directory: configuration.data)
        locked()
        let files: FileWatch = fileWatch(configuration)
        let shares = ShareBook(configuration.shares)
        let genesis = try GenesisFile.load(configuration.genesis)
        let store = try openChain(in: configuration.data, genesis, logger)
        let erasures: NodeErasures = .init(data: configuration.data, network: genesis.hash)
        try await erasures.apply()
        let profiles = try registry(at: NodeFiles.registry(configuration.data), erasures.list)
        let authority = try authority(configuration, network: genesis.hash)
        var node = try DRECNode(
            genesis: genesis, store: store, profiles: profiles, authority: authority,
            peers: try peers(configuration, store, network: genesis.hash, logger: logger),
            logKey: try configuration.logKey.map { try KeyFile.load($0) },
            checkpointFile: NodeFiles.checkpoint(configuration.data),
            restoreMarker: NodeFiles.restoreMarker(configuration.data),
            audience: try audience(configuration, store),
            version: ProgramVersion.number, shares: shares, environment: SystemClock.environment,
            logger: logger)
        try noteBlocksGivenUp(configuration, in: node.gateway)
        let documents = node.addDocuments(
            try DocumentSettings(configuration, shares, erasures.list), logger: logger)
        await documents.eraseWithdrawn()
        let events = EventFeed(gateway: node.gateway)
        // Stopped in reverse order: the announcement, then the ports, and the driver last.
        let members: MemberExchange? = .init(node) { try? configuration.observerList() }
        let optional: [(any Service)?] = [node.peering, node.follower, node.erasures, members]
        var services: [any Service] = [node.driver, DamageWatch(node, logger: logger)]
        services += optional.compactMap(\.self) + [documents, ClaimIndexer(node, logger: logger)]
        services += [node.cosigner, webhooks(node, events, configuration, logger)]
        let ports = HTTPPorts(
            node: node, site: site, events: events, metrics: metrics,
            limits: serverLimits(configuration),
            shares: shares, logger: logger)
        services += [ports.slowPages] + ports.servers(configuration)
        let portal = try await portal(configuration, store, profiles, erasures.list, ports)
        services += portal?.services ?? []
        services.append(
            TroubleWatch(
                node,
                checks(files, erasures, documents, portal, ports.failures)
                    + memberChecks(node, configuration), logger: logger))
        let limit = StopLimit(logger)
        let last: [(any Service)?] = [StoppingNotice(node.health), portal?.gracePeriod, limit]
        services += last.compactMap(\.self)
        try await serve(ServiceGroup(configuration: group(of: services, logger)))
        try store.close()
        try profiles.close()
        try authority?.safety.close()
        limit.isOver()
        logger.info("stopped")
        withExtendedLifetime(lock) {}
    }

    /// The time outlasts this start, since another node's portal may be restored only later.
    private static func noteBlocksGivenUp(
        _ configuration: NodeConfiguration, in gateway: NodeGateway
    ) throws {
        let path: String = NodeFiles.lossMarker(configuration.data)
        if configuration.signingWord?.givesUpLostBlocks == true {
            try DurableFile.replace(path, with: Array(SystemClock.now.description.utf8))
        }
        guard let bytes = FileManager.default.contents(atPath: path) else { return }
        let time: Moment? = .init(argument: String(decoding: bytes, as: UTF8.self))
        gateway.noteBlocksGivenUp(at: time?.timestamp ?? SystemClock.now)
    }

    private static func fileWatch(_ configuration: NodeConfiguration) -> FileWatch {
        FileWatch(
            data: configuration.data,
            needsBackups: configuration.portal != nil || configuration.peers == nil
                || configuration.voteKey != nil)
    }

    private static func checks(
        _ files: FileWatch, _ erasures: NodeErasures, _ documents: DocumentService,
        _ portal: RunningPortal?,
        _ failures: FailedRequests
    ) -> [TroubleWatch.Check] {
        [
            .init("the node's directory") {
                try await files.troubles(
                    afterFailures: failures.count + (portal?.failingRoutines ?? 0))
            },
            .init("the list of erasures") { erasures.troubles() },
            .init("documents.sqlite") { try await documents.troubles() },
            .init("portal/portal.sqlite") { try await portal?.troubles() ?? [] },
            .init("requests") { failures.troubles },
        ]
    }

    /// Allows no more connections than the process may have open files.
    private static func serverLimits(_ configuration: NodeConfiguration) -> ServerLimits {
        var limits = configuration.limits
        limits.connections = DescriptorLimit.connections(
            wanted: limits.connections, of: DescriptorLimit.raise())
        return limits
    }

    private static func site(_ configuration: NodeConfiguration) throws -> PublicSite {
        var site = PublicSite(
            address: configuration.publicAddress ?? configuration.portal?.address,
            members: try configuration.publicMembers.map { try MembersFile.load($0) } ?? [:])
        site.portal = configuration.portal?.link
        site.takesApplications = configuration.portal?.sponsor != nil
        // Whoever reaches the portal directly reaches the public port too, if it listens there.
        if let portal = configuration.portal,
            [portal.host, "0.0.0.0", "::"].contains(configuration.publicHost)
        {
            site.publicPorts[portal.port] = configuration.publicPort
        }
        return site
    }

    private static func serve(_ services: ServiceGroup) async throws {
        do {
            try await services.run()
        } catch let error as StoreError {
            throw ClientFailure.failed("the node stopped: \(error)")
        } catch let error as ReplicaError {
            throw ClientFailure.failed(
                "the chain's state is damaged (\(error)): restore the node from its keys, or from "
                    + "a backup where it is the only authority")
        }
    }

    /// Where one of them fails the others are stopped, not cancelled: an HTTP server that is
    /// cancelled traps over a connection that it has taken in and not begun to serve.
    private static func group(
        of services: [any Service], _ logger: Logger
    ) -> ServiceGroupConfiguration {
        ServiceGroupConfiguration(
            services: services.map {
                // The default name describes the service by reflection, which slows the start.
                .init(
                    service: $0, failureTerminationBehavior: .gracefullyShutdownGroup,
                    serviceName: "\(type(of: $0))")
            },
            gracefulShutdownSignals: [.sigterm, .sigint], logger: logger)
    }

    /// The keys and the record of votes of an authority; nil for an observer.
    ///
    /// Where there is no record, a new one begins that remembers that it does not know everything:
    /// nothing is signed without the operator's word.
    private static func authority(
        _ configuration: NodeConfiguration, network: Digest
    ) throws -> DRECNode.Authority? {
        guard let path = configuration.voteKey else { return nil }
        let key = try KeyFile.load(path)
        let file = NodeFiles.safety(configuration.data)
        let exists = FileManager.default.fileExists(atPath: file)
        do {
            let safety = try SafetyStore(
                path: file, network: network, key: key.publicKey, creating: exists ? nil : .lost)
            return DRECNode.Authority(
                voteKey: key, safety: safety, word: configuration.signingWord)
        } catch let error as StoreError {
            throw ClientFailure.failed("\(file): \(error)")
        }
    }

    private static func peers(
        _ configuration: NodeConfiguration, _ store: ChainStore, network: Digest, logger: Logger
    ) throws -> PeerSettings? {
        let authorities = try store.authorities().members.compactMap { member in
            PublicKey(bytes: member.tlsKey).map {
                NodePeers.Authority(name: member.name, tlsKey: $0)
            }
        }
        guard
            let peers = try NodePeers.load(
                configuration, network: network, authorities: authorities)
        else { return nil }
        if !peers.undialled.isEmpty {
            logger.warning(
                "waiting for authorities without an address to connect",
                metadata: ["names": "\(peers.undialled.joined(separator: ", "))"])
        }
        if !peers.unknown.isEmpty {
            logger.warning(
                "peers.json names unknown authorities",
                metadata: ["names": "\(peers.unknown.joined(separator: ", "))"])
        }
        return PeerSettings(
            listen: peers.configuration.listen, tlsKey: peers.configuration.key,
            addresses: peers.addresses, observers: peers.configuration.observers)
    }

    /// The peers that this node exchanges profiles with.
    private static func audience(
        _ configuration: NodeConfiguration, _ store: ChainStore
    ) throws -> ProfileAudience {
        let readers = try configuration.profileReaders.map {
            try AdmittedObservers.list(in: $0, "profileReaders").keys
        }
        guard let name = configuration.profilesFrom else {
            return ProfileAudience(readers: readers ?? [])
        }
        guard configuration.voteKey == nil else {
            throw ClientFailure.failed("profilesFrom: an authority asks all others for profiles")
        }
        // A later member's observer starts from a chain that does not know its authority yet.
        if let key = PublicKey(hex: name) {
            return ProfileAudience(readers: readers ?? [], source: key)
        }
        let members = try store.authorities().members
        guard let member = members.first(where: { $0.name.utf8.elementsEqual(name.utf8) }),
            let key = PublicKey(bytes: member.tlsKey)
        else {
            throw ClientFailure.failed(
                "profilesFrom: no authority is named \(SettingReader.shown(name))")
        }
        return ProfileAudience(readers: readers ?? [], source: key)
    }

    private static func registry(at path: String, _ erasures: ErasureList) throws -> ProfileStore {
        do {
            return try ProfileStore(path: path, erasures: erasures)
        } catch {
            throw ClientFailure.failed("\(path): \(error)")
        }
    }

    private static func openChain(in folder: String, _ genesis: GenesisDocument, _ logger: Logger)
        throws -> ChainStore
    {
        try NodeFiles.openChain(at: NodeFiles.chain(folder), genesis) {
            logger.notice("converting readings", metadata: ["percent": "\($0)"])
        }
    }

    private static func makeLogger(_ configuration: NodeConfiguration) -> Logger {
        LoggingSystem.bootstrap { LateLogHandler(.standardError(label: $0)) }
        var logger = Logger(label: "drec")
        logger.logLevel = Logger.Level(rawValue: configuration.logLevel) ?? .info
        return logger
    }

    static func application(
        _ router: Router<BasicRequestContext>, host: String, port: Int, name: String,
        limits: ServerLimits, lastingPaths: Set<String> = [], logger: Logger,
        listens: @escaping @Sendable () -> Void = {}
    ) -> some ApplicationProtocol {
        makePort(
            router, limits: limits, address: .hostname(host, port: port),
            lastingPaths: lastingPaths, logger: logger
        ) { channel in
            logger.info(
                "listening",
                metadata: [
                    "endpoint": "\(name)",
                    "address": "\(channel.localAddress.map(String.init(describing:)) ?? "")",
                ])
            listens()
        }
    }
}

extension SystemClock {
    /// A process' time and chance.
    static let environment = NodeEnvironment(
        time: milliseconds, uptime: uptime, random: { UInt64.random(in: 0...UInt64.max) })
}
