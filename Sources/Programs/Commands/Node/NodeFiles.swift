import Client
import Foundation
import Ledger
import LedgerSchema
import OffChainStore
import Primitives
import Store

/// A node's files.
package enum NodeFiles {
    static func chain(_ data: String) -> String { data + "/chain.sqlite" }
    static func registry(_ data: String) -> String { data + "/registry.sqlite" }
    static func documents(_ data: String) -> String { data + "/documents.sqlite" }
    static func safety(_ data: String) -> String { data + "/safety.sqlite" }
    /// Present from a restore until the node has heard of all later erasures.
    static func restoreMarker(_ data: String) -> String { data + "/restored" }
    /// Holds the time of the latest start with `--give-up-lost-blocks`.
    static func lossMarker(_ data: String) -> String { data + "/blocks-given-up" }
    /// The cosigned checkpoint of the log, which may be deleted.
    static func checkpoint(_ data: String) -> String { data + "/checkpoint" }

    /// Opens a node's chain to go on with it.
    ///
    /// Of a node that was killed, the newest blocks are in the `-wal` file, which goes only
    /// together with the `-shm` file. Without it the chain would begin again where the file behind
    /// it ends, and so may the record of votes: an authority would sign twice and could not know.
    ///
    /// - Throws: ``ClientFailure/failed(_:)`` that names the file.
    static func openChain(
        at path: String, _ genesis: GenesisDocument,
        progress: @escaping @Sendable (Int) -> Void = { _ in }
    ) throws -> ChainStore {
        let files = FileManager.default
        guard !files.fileExists(atPath: path + "-shm") || files.fileExists(atPath: path + "-wal")
        else {
            throw ClientFailure.failed(
                "\(path)-wal is missing, which holds the newest blocks: put it back, or restore")
        }
        do {
            return try ChainStore(path: path, genesis: genesis, creating: false, progress: progress)
        } catch let error as StoreError {
            if case .missing = error { throw error }
            throw ClientFailure.failed("\(path): \(error)")
        }
    }

    /// Founds the chain of a network in a new directory.
    ///
    /// - Throws: ``ClientFailure/failed(_:)`` before anything is written where a key or an address
    ///   does not fit the genesis file.
    package static func create(_ wanted: NodeSetup) throws {
        let document = try GenesisFile.load(wanted.genesis)
        try wanted.check(against: document)
        let directory = wanted.directory
        let votes = safety(directory)
        guard
            wanted.voteKey == nil || wanted.hasVoted
                || !FileManager.default.fileExists(atPath: votes)
        else {
            throw ClientFailure.failed(
                """
                \(votes) holds a key's earlier votes: --has-voted resumes from them, and for \
                another key use another directory. Other files are named in \(directory)/node.json
                """)
        }
        try NewFile.makePrivateDirectory(directory)
        try DurableFile.keepName(of: directory)
        let store = try ChainStore(path: chain(directory), genesis: document, creating: true)
        try store.close()
        try ProfileStore(path: registry(directory)).close()
        if let voteKey = wanted.voteKey, !wanted.hasVoted {
            // Nothing was ever signed with the key in this network.
            try SafetyStore(
                path: votes, network: document.hash,
                key: try KeyFile.load(voteKey).publicKey, creating: .complete
            ).close()
        }
        try configure(wanted)
    }

    /// Begins the record of a newcomer's votes beside a chain that is there.
    ///
    /// - Throws: ``ClientFailure/failed(_:)`` where an authority has had the key, which may have
    ///   signed then.
    static func beginVotes(
        of key: PublicKey, in directory: String, _ document: GenesisDocument
    ) throws {
        let store = try ChainStore(reading: chain(directory), genesis: document)
        defer { try? store.close() }
        var before: Epoch?
        repeat {
            let sets = try store.readNow { access in
                try access.authoritySets(before: before, limit: 100).map(\.set)
            }
            for set in sets {
                guard !set.members.indices.contains(where: { set.voteKey(of: $0) == key }) else {
                    throw ClientFailure.failed(
                        "--newcomer: an authority of epoch \(set.epoch.rawValue) has this vote key")
                }
            }
            before = sets.last?.epoch
        } while before != nil
        try SafetyStore(
            path: safety(directory), network: document.hash, key: key, creating: .complete
        ).close()
    }

    /// Writes the configuration of a node whose chain is there; an observer without a TLS key gets
    /// one.
    static func configure(_ wanted: NodeSetup) throws {
        var setup = wanted
        let directory = setup.directory
        if setup.voteKey == nil, setup.tlsKey == nil {
            let path = directory + "/tls.key"
            _ = try KeyFile.loadOrCreate(path, option: "--tls-key")
            setup.tlsKey = path
        }
        try setup.write()
    }
}

/// The settings of a new node.
package struct NodeSetup: Equatable, Sendable {
    package var directory: String
    package var genesis: String
    /// Nil for an observer.
    package var voteKey: String?
    /// The vote key has signed in this network before, and what it signed is not known here.
    package var hasVoted: Bool
    /// The keys are of a seat that the network is still to give.
    package var isNewcomer: Bool
    package var tlsKey: String?
    package var logKey: String?
    package var peers: String?
    /// Public addresses of other members.
    package var members: String?
    package var publicPort: Int
    package var memberPort: Int
    /// Written where there is a TLS key.
    package var peerPort: Int
    /// Nil for a node without a portal.
    package var portalPort: Int?

    package init(
        directory: String, genesis: String, voteKey: String?, hasVoted: Bool = false,
        isNewcomer: Bool = false, tlsKey: String? = nil, logKey: String? = nil,
        peers: String? = nil, members: String? = nil,
        publicPort: Int = 8080, memberPort: Int = 8081, peerPort: Int = 7600,
        portalPort: Int? = nil
    ) {
        self.directory = directory
        self.genesis = genesis
        self.voteKey = voteKey
        self.hasVoted = hasVoted
        self.isNewcomer = isNewcomer
        self.tlsKey = tlsKey
        self.logKey = logKey
        self.peers = peers
        self.members = members
        self.publicPort = publicPort
        self.memberPort = memberPort
        self.peerPort = peerPort
        self.portalPort = portalPort
    }

    /// A newcomer's vote key was never in the genesis file, and it will need its links.
    private func checkNewcomer(_ key: PublicKey, against document: GenesisDocument) throws {
        guard !document.authorities.contains(where: { $0.voteKey == key }) else {
            throw ClientFailure.failed("--newcomer: \(genesis) has an authority of this key")
        }
        guard let tlsKey else {
            throw ClientFailure.failed("--tls-key is missing: it is needed to connect to peers")
        }
        for (option, path) in [("--tls-key", tlsKey), ("--log-key", logKey ?? tlsKey)] {
            _ = try KeyFile.load(path, option: option)
        }
    }

    /// Looks at the keys and addresses beside the genesis file.
    func check(against document: GenesisDocument) throws {
        if let peers {
            let unknown = try PeersFile.load(peers).unknown(
                among: document.authorities.map(\.name))
            if !unknown.isEmpty {
                Output.note(
                    "drec: --peers: \(genesis) has no authority named "
                        + unknown.map(SettingReader.shown).joined(separator: ", "))
            }
        }
        guard let voteKey else {
            if let tlsKey { _ = try KeyFile.load(tlsKey, option: "--tls-key") }
            return
        }
        let key = try KeyFile.load(voteKey).publicKey
        if isNewcomer { return try checkNewcomer(key, against: document) }
        guard let authority = document.authorities.first(where: { $0.voteKey == key }) else {
            throw ClientFailure.failed(
                "\(voteKey) is the key of no authority of \(genesis); "
                    + "--newcomer for a seat not yet granted, --newcomer with --has-voted for "
                    + "one that the network has added since")
        }
        guard tlsKey != nil || document.authorities.count == 1 && peers == nil else {
            throw ClientFailure.failed("--tls-key is missing: it is needed to connect to peers")
        }
        for (option, path, wanted) in [
            ("--tls-key", tlsKey, authority.tlsKey), ("--log-key", logKey, authority.logKey),
        ] {
            guard let path else { continue }
            guard try KeyFile.load(path, option: option).publicKey == wanted else {
                throw ClientFailure.failed(
                    "\(option): \(path) is not the key of \(authority.name) in \(genesis)")
            }
        }
    }

    /// Writes `node.json`. One that is there may have settings that no option gives, so it is kept
    /// under another name.
    func write() throws {
        var pages: [String: CanonicalJSON] = [
            "host": "127.0.0.1", "port": .integer(Int64(publicPort)),
        ]
        if let members { pages["members"] = absolute(members) }
        var node: [String: CanonicalJSON] = [
            "data": absolute(directory), "genesis": absolute(genesis), "public": .object(pages),
            "member": ["host": "127.0.0.1", "port": .integer(Int64(memberPort))],
            "log": ["level": "info"],
        ]
        for (name, path) in [
            ("voteKey", voteKey), ("tlsKey", tlsKey), ("logKey", logKey), ("peers", peers),
        ] {
            if let path { node[name] = absolute(path) }
        }
        if tlsKey != nil {
            node["peer"] = ["host": "127.0.0.1", "port": .integer(Int64(peerPort))]
        }
        if let portalPort {
            // The creator of a local network is its initiative.
            node["portal"] = ["port": .integer(Int64(portalPort)), "sponsor": "A1"]
        }
        let configuration: CanonicalJSON = ["node": .object(node)]
        let path = directory + "/node.json"
        let bytes = configuration.canonicalBytes
        do {
            if let old = FileManager.default.contents(atPath: path), Array(old) != bytes {
                let kept = try NodeSetup.setAside(path)
                Output.note("drec: the settings that were in \(path) are in \(kept) now")
            }
            try DurableFile.replace(path, with: bytes)
        } catch {
            throw ClientFailure.failed("cannot write \(path): \(SystemReason.of(error))")
        }
    }

    /// Gives a file a number behind its name that no other one has.
    private static func setAside(_ path: String) throws -> String {
        var number = 1
        while FileManager.default.fileExists(atPath: "\(path).\(number)") { number += 1 }
        try FileManager.default.moveItem(atPath: path, toPath: "\(path).\(number)")
        return "\(path).\(number)"
    }

    private func absolute(_ path: String) -> CanonicalJSON {
        .string(URL(fileURLWithPath: path).standardizedFileURL.path)
    }
}
