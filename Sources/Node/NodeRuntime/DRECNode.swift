import Consensus
package import FairShares
import Gateway
package import Ledger
package import Logging
import Merkle
package import OffChainStore
package import Peering
package import Primitives
package import Store

/// A node's parts, joined: what answers outsiders, and the services that drive the chain and keep
/// the connections.
package struct DRECNode: Sendable {
    package private(set) var gateway: NodeGateway
    package let driver: ReplicaDriver
    /// Nil where the node is its whole network.
    package let peering: PeeringService?
    /// Nil where there is nobody to ask.
    package let follower: ProfileFollower?
    package let cosigner: LogCosigner
    /// Nil where there is nobody to hear from.
    package let erasures: ErasureFollower?
    package let health: NodeHealth
    private let documentMailbox: DocumentMailbox

    /// Transactions that were received and are not final yet.
    package var pendingTransactions: Int { gateway.inbox.pendingCount }
    /// Transactions that found the inbox full since the node started.
    package var droppedTransactions: UInt64 { gateway.inbox.droppedCount }

    /// What makes a node an authority.
    package struct Authority: Sendable {
        package let voteKey: SigningKey
        package let safety: SafetyStore
        package let word: ResumeConfirmation?

        package init(voteKey: SigningKey, safety: SafetyStore, word: ResumeConfirmation? = nil) {
            self.voteKey = voteKey
            self.safety = safety
            self.word = word
        }
    }

    /// - Parameters:
    ///   - authority: nil for an observer.
    ///   - logKey: signs the log's checkpoints; nil for a node without one.
    ///   - audience: observers that profiles are given to, and whom an observer gets them from.
    ///   - checkpointFile: where the cosigned checkpoint is kept; nil keeps it in memory alone.
    ///   - peers: nil for a node that is its whole network.
    ///   - restoreMarker: a file that a restore has left until the node knows of all erasures.
    /// - Throws: ``LostBlocks``, ``PeeringError``, ``StoreError``,
    ///   ``NodeError/unknownAuthority(_:known:)``.
    package init(
        genesis: GenesisDocument, store: ChainStore, profiles: ProfileStore,
        authority: Authority?, peers: PeerSettings? = nil, logKey: SigningKey? = nil,
        checkpointFile: String? = nil, restoreMarker: String? = nil,
        audience: ProfileAudience = ProfileAudience(), version: String,
        limits: NodeLimits = NodeLimits(), shares: ShareBook = ShareBook(),
        environment: NodeEnvironment, logger: Logger
    ) throws {
        if let authority { try DRECNode.requireBlocks(in: store, of: authority, logger) }
        let inbox = Inbox(limits: limits, shares: shares)
        let checked = CheckedTransactions(store: store)
        let signers = KnownSigners()
        let admission = Admission(shares: shares, store: store, time: environment.time)
        let voter: PublicKey? = authority == nil ? nil : peers?.tlsKey.publicKey
        health = Self.health(environment, inbox, limits, voter: voter, source: audience.source)
        let exchange = ProfileExchange(network: genesis.hash, store: store, profiles: profiles)
        let (questions, shelf, mailbox) = (ProfileQuestions(), CosignatureShelf(), ErasureMailbox())
        let seeds: NameSeeds = .init(
            network: genesis.hash, voteKey: authority?.voteKey, store: store, profiles: profiles)
        let reception = Reception(
            network: genesis.hash, inbox: inbox, checked: checked, store: store,
            questions: questions, seeds: seeds, shelf: shelf, erasures: mailbox, audience: audience,
            admission: admission, reports: health.members, logger: logger)
        documentMailbox = reception.documents
        peering = try peers.map {
            try DRECNode.peering(
                $0, genesis, try store.authorities(), reception, version, environment, logger)
        }
        gateway = NodeGateway(
            network: Self.identity(genesis), store: store, profiles: profiles, inbox: inbox,
            checked: checked, signers: signers, health: health, version: version,
            environment: environment, peering: peering, gate: ReadGate(limit: limits.reads),
            shelf: shelf, audience: audience, admission: admission,
            restoreGate: RestoreGate(marker: restoreMarker), nameRegistry: NameRegistry(seeds))
        if peers == nil { gateway.restoreGate.open() }
        cosigner = LogCosigner(
            origin: Checkpoint.origin(name: genesis.name, network: genesis.hash), key: logKey,
            store: store, health: health, shelf: shelf, peering: peering, file: checkpointFile,
            limits: limits, environment: environment, logger: logger)
        // Private data is followed only by authorities, and by an observer that knows its member.
        let pause = limits.profilePauseMilliseconds
        let isTold = authority != nil || audience.source != nil
        follower = peering.flatMap { peering in
            guard isTold else { return nil }
            return ProfileFollower(
                exchange: exchange, questions: questions, seeds: seeds, backlog: mailbox.backlog,
                peering: peering, audience: audience, pauseMilliseconds: pause, logger: logger)
        }
        erasures = peering.map { [gateway] in
            ErasureFollower(
                gateway: gateway, exchange: exchange, mailbox: mailbox, audience: audience,
                isTold: isTold, peering: $0, pauseMilliseconds: pause, logger: logger)
        }
        driver = ReplicaDriver(
            store: store, safety: authority?.safety, network: genesis.hash,
            signer: authority?.voteKey,
            word: try authority?.word?.resolved(in: store.authorities()), peers: peers,
            peering: peering, inbox: inbox, checked: checked, signers: signers, exchange: exchange,
            health: health, environment: environment, logger: logger)
    }

    /// Adds documents and the market to the gateway. Call it before the gateway is handed out.
    package mutating func addDocuments(_ settings: DocumentSettings, logger: Logger)
        -> DocumentService
    {
        let key: PublicKey? = gateway.audience.source ?? driver.peers?.tlsKey.publicKey
        let vault: DocumentVault = DocumentVault(
            gateway: gateway, settings: settings, mailbox: documentMailbox,
            notes: DocumentNotes(logger: logger),
            node: key?.words ?? .zero, acceptsUploads: peering == nil || follower != nil)
        let market: Marketplace = Marketplace(vault)
        (gateway.documents, gateway.market) = (vault, market)
        return DocumentService(
            vault: vault, market: market, keeper: CopyKeeper(vault), logger: logger)
    }

    private static func identity(_ genesis: GenesisDocument) -> NetworkIdentity {
        .init(name: genesis.name, hash: genesis.hash, genesis: genesis.json.canonicalBytes)
    }

    private static func health(
        _ environment: NodeEnvironment, _ inbox: Inbox, _ limits: NodeLimits, voter: PublicKey?,
        source: PublicKey?
    ) -> NodeHealth {
        let health: NodeHealth = .init(uptime: environment.uptime)
        health.members.identify(authority: voter, source: source)
        health.whenStopping { [deadlines = inbox.deadlines] in
            deadlines.shorten(to: .milliseconds(limits.stopMilliseconds))
        }
        return health
    }

    private static func peering(
        _ peers: PeerSettings, _ genesis: GenesisDocument, _ authorities: AuthoritySet,
        _ reception: Reception, _ version: String, _ environment: NodeEnvironment, _ logger: Logger
    ) throws -> PeeringService {
        var directory = PeerDirectory(
            ownKey: peers.tlsKey.publicKey, addresses: peers.addresses)
        _ = directory.take(authorities)
        var configuration = PeeringConfiguration(
            network: genesis.hash, key: peers.tlsKey, listen: peers.listen,
            members: directory.members, observers: peers.observers)
        configuration.ownObservers = reception.audience.readers
        configuration.limits = peers.limits
        configuration.program = ProgramVersion(version).description
        return try PeeringService(
            configuration,
            environment: PeeringEnvironment(
                time: environment.time, uptime: environment.uptime,
                sleep: { try await Task.sleep(for: .milliseconds(Int64(clamping: $0))) },
                random: environment.random),
            logger: logger, shortcut: { reception.takeAtOnce($1, from: $0) },
            inbox: { await reception.take($0) })
    }
}
