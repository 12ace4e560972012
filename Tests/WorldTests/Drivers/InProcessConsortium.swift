import Client
import Foundation
import Ledger
import Logging
import NodeAPI
import NodeRuntime
import OffChainStore
import Peering
import Primitives
import ServiceLifecycle
import Store

@testable import Commands

/// The nodes of all authorities inside the test process, linked over loopback and without syncing.
enum InProcessConsortium {
    /// Runs the network in `folder`, and gives `body` the first node's port. Missing chains are
    /// created.
    static func run(in folder: String, clock: WallClock, _ body: (Int) async throws -> Void)
        async throws
    {
        var logger = Logger(label: "consortium")
        logger.logLevel = .error
        let genesis = try GenesisFile.load(folder + "/genesis.json")
        // A subnet of its own, since other processes play stories at the same time.
        let subnet = "127.\(Int.random(in: 1...250)).\(Int.random(in: 0...255))"
        var addresses: [String: PeerAddress] = [:]
        for (number, authority) in genesis.authorities.enumerated() {
            addresses[authority.name] = PeerAddress(host: "\(subnet).\(number + 1)", port: 7_599)
        }
        let members = try genesis.authorities.indices.map {
            try Member($0, of: genesis, in: folder, addresses, clock, logger)
        }
        let port = InProcessMember.Port(
            InProcessMember.router(members[0].node, .members, logger), logger)
        let services: [any Service] = members.flatMap { member -> [any Service] in
            [member.node.driver] + [member.node.peering].compactMap(\.self)
        }
        try await InProcessMember.running(services + [port.server], logger) {
            try await body(port.number())
        }
        for member in members { try member.close() }
    }

    private struct Member {
        let node: DRECNode
        let close: () throws -> Void

        init(
            _ number: Int, of genesis: GenesisDocument, in folder: String,
            _ addresses: [String: PeerAddress], _ clock: WallClock, _ logger: Logger
        ) throws {
            let keys = "\(folder)/net/keys/node-\(number)"
            let data = "\(folder)/data-\(number)"
            let isNew = !FileManager.default.fileExists(atPath: data)
            try NewFile.makePrivateDirectory(data)
            let key = try KeyFile.load(keys + "/vote.key")
            let chain = try ChainStore(
                path: NodeFiles.chain(data), genesis: genesis, creating: isNew, durable: false)
            let profiles = try ProfileStore(path: NodeFiles.registry(data))
            let safety = try SafetyStore(
                path: NodeFiles.safety(data), network: genesis.hash, key: key.publicKey,
                creating: isNew ? .complete : nil, durable: false)
            let name = genesis.authorities[number].name
            guard let own = addresses[name] else { throw WorldError("\(name) has no address") }
            node = try DRECNode(
                genesis: genesis, store: chain, profiles: profiles,
                authority: DRECNode.Authority(voteKey: key, safety: safety),
                peers: PeerSettings(
                    listen: own, tlsKey: try KeyFile.load(keys + "/tls.key"), addresses: addresses,
                    observers: .anyone), version: ProgramVersion.number,
                environment: NodeEnvironment(
                    time: { clock.milliseconds }, uptime: SystemClock.uptime,
                    random: { UInt64.random(in: 0...UInt64.max) }), logger: logger)
            close = {
                try chain.close()
                try profiles.close()
                try safety.close()
            }
        }
    }
}
