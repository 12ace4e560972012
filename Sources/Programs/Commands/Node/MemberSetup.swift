import ArgumentParser
import Client
import Explorer
import Foundation
import Ledger
import Peering
import Primitives

/// Creates a member's authority from its join request, and its observer.
///
/// Each directory holds all of its node's files under relative paths. It can therefore belong to
/// its own user, be mounted elsewhere in a container, and be backed up whole.
struct MemberSetup {
    /// The authority leaves the usual HTTP ports to its observer.
    private static let portOffset: Int = 10

    var observerDirectory: String?
    var portalAddress: String?
    private var authority: NodeSetup
    private let request: JoinRequest
    private let address: PeerAddress
    private var peers: PeersFile

    init(_ setup: NodeSetup, request path: String, peerPort: Int?) throws {
        request = try JoinRequestFile.load(path)
        guard let address = PeerAddress(text: request.address), let file = setup.peers else {
            throw ClientFailure.failed("\(path) has no usable address")
        }
        self.address = address
        peers = try PeersFile.load(file)
        if peers.addresses[request.name] == nil { peers.addresses[request.name] = address }
        let keys: String = URL(fileURLWithPath: path).deletingLastPathComponent().path + "/keys"
        authority = setup
        authority.voteKey = keys + "/vote.key"
        authority.tlsKey = keys + "/tls.key"
        authority.logKey = keys + "/log.key"
        authority.peerPort = peerPort ?? address.port
    }

    func create() async throws {
        try check()
        try await NewDirectory(authority.directory, for: .node).fill {
            var setup: NodeSetup = authority
            let isLocal: Bool =
                address.host.hasPrefix("127.") || ["localhost", "::1"].contains(address.host)
            let everywhere: String = address.host.contains(":") ? "::" : "0.0.0.0"
            var settings: [String: CanonicalJSON] = [
                "peer.host": .string(isLocal ? address.host : everywhere), "observers": "observers",
            ]
            try write(
                "# TLS keys of observers and newcomers, one a line\nmembers\n", as: "observers")
            if let observerDirectory {
                try await write(
                    createObserver(in: observerDirectory).hex + "\n", as: "profile-readers")
                settings["profileReaders"] = "profile-readers"
                setup.publicPort += Self.portOffset
                setup.memberPort += Self.portOffset
            }
            try create(setup, settings)
        }
        if authority.isNewcomer, !authority.hasVoted {
            Output.note(
                "ask a member to add this line to its file of observers: \(request.tlsKey.hex)")
        }
    }

    private func check() throws {
        let genesis: GenesisDocument = try GenesisFile.load(authority.genesis)
        guard genesis.name == request.network else {
            throw ClientFailure.failed(
                "--request is for the network \(request.network), not \(genesis.name)")
        }
        try authority.check(against: genesis)
        if let portalAddress, WebAddress(portalAddress)?.text.hasPrefix("https:") != true {
            throw ValidationError("--portal-address: give one such as https://portal.example")
        }
        guard let observerDirectory else { return }
        let paths: [String] = [authority.directory, observerDirectory].map {
            URL(fileURLWithPath: $0).standardizedFileURL.path + "/"
        }.sorted()
        guard !paths[1].hasPrefix(paths[0]) else {
            throw ValidationError("--with-observer: name a directory apart from the authority's")
        }
        let given: [Int] = [authority.publicPort, authority.memberPort, authority.peerPort]
        guard given.allSatisfy((1...65_535 - Self.portOffset).contains),
            Set(
                given + [
                    given[0] + Self.portOffset, given[1] + Self.portOffset, given[1] + 1,
                    given[2] + 1,
                ]
            ).count == 7
        else {
            throw ValidationError(
                "--with-observer needs seven different ports: see drec help install")
        }
    }

    /// Keeps the member's observer if it is there: after a kill, or if only the authority was lost.
    ///
    /// - Returns: its TLS key.
    private func createObserver(in directory: String) async throws -> PublicKey {
        let source: String = authority.isNewcomer ? request.tlsKey.hex : request.name
        let folder: NewDirectory = .init(directory, for: .node)
        if !folder.isAvailable,
            let existing = try? NodeConfiguration.asStarted(directory + "/node.json"),
            existing.profilesFrom == source,
            try GenesisFile.load(existing.genesis).hash == GenesisFile.load(authority.genesis).hash,
            let key = existing.tlsKey
        {
            return try KeyFile.load(key).publicKey
        }
        var settings: [String: CanonicalJSON] = [
            "profilesFrom": .string(source), "tlsKey": "tls.key", "observers": "none",
            "portal.port": .integer(Int64(authority.memberPort + 1)),
        ]
        if let portalAddress {
            settings["portal.address"] = .string(portalAddress)
            settings["limits.clientHeader"] = "X-Forwarded-For"
        }
        let setup: NodeSetup = .init(
            directory: directory, genesis: authority.genesis, voteKey: nil,
            publicPort: authority.publicPort, memberPort: authority.memberPort,
            peerPort: authority.peerPort + 1)
        try await folder.fill { try create(setup, settings) }
        return try KeyFile.load(directory + "/tls.key").publicKey
    }

    private func create(_ setup: NodeSetup, _ own: [String: CanonicalJSON]) throws {
        let directory: String = setup.directory
        try NodeFiles.create(setup)
        var settings: [String: CanonicalJSON] = own.merging(["data": ".", "peers": "peers.json"]) {
            $1
        }
        let files: [(setting: String, source: String?, name: String)] = [
            ("genesis", setup.genesis, "genesis.json"), ("voteKey", setup.voteKey, "keys/vote.key"),
            ("tlsKey", setup.tlsKey, "keys/tls.key"), ("logKey", setup.logKey, "keys/log.key"),
        ]
        for case (let setting, let source?, let name) in files {
            try BackupFile.read(source, copyingTo: "\(directory)/\(name)")
            settings[setting] = .string(name)
        }
        try peers.write(to: directory + "/peers.json")
        try NodeConfiguration.update(directory + "/node.json", with: settings)
        try Self.giveToOwnerOfParent(directory)
    }

    private func write(_ text: String, as name: String) throws {
        try DurableFile.create("\(authority.directory)/\(name)", with: Array(text.utf8))
    }

    /// Only root can write into the directories of both services, which could not use its files.
    static func giveToOwnerOfParent(_ directory: String) throws {
        try give(directory, toOwnerOf: directory + "/..")
    }

    static func give(_ directory: String, toOwnerOf other: String) throws {
        var parent: stat = .init()
        guard geteuid() == 0, stat(other, &parent) == 0, parent.st_uid != 0 else {
            return
        }
        for name in try FileManager.default.subpathsOfDirectory(atPath: directory) + ["."] {
            guard lchown("\(directory)/\(name)", parent.st_uid, parent.st_gid) == 0 else {
                throw ClientFailure.failed("cannot change the owner of \(directory)/\(name)")
            }
        }
    }
}
