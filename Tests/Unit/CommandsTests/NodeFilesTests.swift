import Commands
import Foundation
import Primitives
import Testing

/// What `drec node init` makes, and leaves alone.
@Suite("A node's directory")
struct NodeFilesTests {
    private let directory: Directory
    private let setup: NodeSetup
    private var node: String { directory.path + "/node" }

    init() throws {
        directory = try Directory()
        let network = directory.path + "/net"
        _ = try LocalNetwork.found(
            LocalNetwork.Plan(name: "test", authorities: 1, observers: 0), in: network,
            at: Timestamp(1_800_000_000))
        let found = try LocalNetwork(directory: network).nodes()[0]
        let configuration = try NodeConfiguration.load(
            file: found.configuration, flags: [:], environment: [:])
        setup = NodeSetup(
            directory: directory.path + "/node", genesis: configuration.genesis,
            voteKey: configuration.voteKey)
    }

    private func names() throws -> [String] {
        try FileManager.default.contentsOfDirectory(atPath: node).sorted()
    }

    @Test("Profiles are private also where the directory was there and is open to all")
    func openDirectory() throws {
        try FileManager.default.createDirectory(
            atPath: node, withIntermediateDirectories: true,
            attributes: [.posixPermissions: 0o755])
        try NodeFiles.create(setup)
        for name in try names() where name.hasPrefix("registry.sqlite") {
            let found = try FileManager.default.attributesOfItem(atPath: "\(node)/\(name)")
            #expect((found[.posixPermissions] as? NSNumber)?.intValue == 0o600, "\(name)")
        }
        #expect(try names().contains("registry.sqlite"))
    }

    @Test("Settings that were there are kept when only the chain has gone")
    func settings() throws {
        try NodeFiles.create(setup)
        let path = node + "/node.json"
        let first = try #require(FileManager.default.contents(atPath: path))
        let own = Data(#"{"node":{"public":{"address":"https://explorer.example"}}}"#.utf8)
        var again = setup
        again.hasVoted = true
        for (number, text) in [own, own + Data("\n".utf8)].enumerated() {
            try text.write(to: URL(fileURLWithPath: path))
            try FileManager.default.removeItem(atPath: node + "/chain.sqlite")
            try NodeFiles.create(again)
            #expect(FileManager.default.contents(atPath: path) == first)
            #expect(FileManager.default.contents(atPath: "\(path).\(number + 1)") == text)
        }
        // The same settings once more are no others.
        try FileManager.default.removeItem(atPath: node + "/chain.sqlite")
        try NodeFiles.create(again)
        #expect(try names().filter { $0.hasPrefix("node.json") }.count == 3)
    }

    @Test("A record of votes is not begun anew, and nothing is written before that is said")
    func votes() throws {
        try NodeFiles.create(setup)
        try FileManager.default.removeItem(atPath: node + "/chain.sqlite")
        let before = try names()
        #expect(failure { try NodeFiles.create(setup) }?.contains("--has-voted") == true)
        #expect(try names() == before)
    }
}
