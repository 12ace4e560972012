import ArgumentParser
import Catalogue
import Client
import Primitives

struct ShowCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "show", abstract: "Show anything by its id.",
        discussion: """
            Accounts A17, devices D2045 and their DIDs, projects P101, D-RECs DREC101-2021-42 and \
            ranges of them, log entries #1234 (with the statement, where it is a redemption), \
            blocks by number, granular certificates GC102-…, and by their 64 hexadecimal digits \
            transactions, blocks, keys, claim ids of attested readings and the hashes \
            of devices' external ids.

            Example: drec show D5
            """)
    @OptionGroup var node: NodeOptions
    @Argument(help: "The id.") var id: String

    func run() async throws {
        try await ShowCommand.show(id, node)
    }

    static func show(_ text: String, _ node: NodeOptions) async throws {
        if text.lowercased().hasPrefix("did:") {
            return try await show(did: text, node)
        }
        if GranuleRecord.eac(named: text.uppercased()) != nil {
            let path = try await node.client.json(NodeClient.address("/v1/search", [("q", text)]))
            return node.display(try await node.client.json(path.text("path")))
        }
        guard let id = Identifier(text) else {
            throw ValidationError("“\(text.prefix(80))” is not an id; see drec help show")
        }
        let answer = try await node.client.json(try await path(of: id, node))
        node.display(answer)
        guard !node.json, case .logEntry(let entry) = id,
            answer["action"]?.text("name") == "redeem"
        else { return }
        Output.line("statement")
        let statement = try await node.client.json("/v1/redemptions/\(entry.rawValue)")
        Output.line(statement.outline(indent: 1))
    }

    private static func show(did text: String, _ node: NodeOptions) async throws {
        guard let did = DeviceDID(text) else {
            throw ValidationError(
                "\(text) is not a device's DID, such as did:drec:0123456789abcdef:5")
        }
        guard did.isOf(try await node.client.network()) else {
            throw ClientFailure.refused("\(did) is a device of another network")
        }
        node.display(try await node.client.json("/v1/devices/\(did.device)"))
    }

    private static func path(of id: Identifier, _ node: NodeOptions) async throws -> String {
        switch id {
        case .account(let id): "/v1/accounts/\(id)"
        case .device(let id): "/v1/devices/\(id)"
        case .project(let id): "/v1/projects/\(id)"
        case .drecs(let range): "/v1/drecs/\(range)"
        case .logEntry(let index): "/v1/entries/\(index.rawValue)"
        case .block(let height): "/v1/blocks/\(height)"
        // What a hash is the hash of, the node knows.
        case .digest(let hash): try await node.client.json("/v1/search?q=\(hash)").text("path")
        }
    }
}
