import ArgumentParser
import Client
import Ledger
import Peering
import Primitives

extension NetworkCommand {
    struct New: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "new",
            abstract: "Create a network in a new directory.",
            discussion: """
                Creates keys, the genesis file, addresses and a directory for each node, all \
                on this machine. If members create a network together, each makes its own keys: \
                see drec network join.

                Example: drec network new my-network --trial --authorities 4 --observers 1
                """)
        @Argument(help: "The directory; it must not exist.") var directory: String
        @Option(help: "The network's name.") var name = "local"
        @Option(help: "How many authorities, each with a node.") var authorities = 1
        @Option(help: "Number of additional observer nodes.") var observers = 0
        @Option(help: .yields) var yields: String?
        @OptionGroup var founding: FoundingRoutes
        @Option(help: "Port of the first public endpoint; other nodes have later ones.")
        var publicPort = 8080
        @Option(help: "Port of the first member endpoint.") var memberPort = 8081
        @Option(help: "First port for peers; 7600, and none for an authority that is alone.")
        var peerPort: Int?
        @Option(help: "Port of the first node's portal; no portal if omitted.")
        var portalPort: Int?
        @Flag(help: "Print JSON.") var json = false

        func run() async throws {
            guard (1...GenesisDocument.authorityLimit).contains(authorities) else {
                throw ValidationError("--authorities: 1 to \(GenesisDocument.authorityLimit)")
            }
            guard (0...50).contains(observers) else {
                throw ValidationError("--observers: 0 to 50")
            }
            for (option, port) in [
                ("--public-port", publicPort), ("--member-port", memberPort),
                ("--peer-port", peerPort ?? 1), ("--portal-port", portalPort ?? 1),
            ] where !(0...65_535).contains(port) {
                throw ValidationError("\(option): 0 to 65535")
            }
            var plan = LocalNetwork.Plan(
                name: name, authorities: authorities, observers: observers, yields: yields,
                publicPort: publicPort, memberPort: memberPort, peerPort: peerPort,
                portalPort: portalPort)
            plan.routes = try founding.routes()
            plan.purpose = founding.purpose
            let document = try LocalNetwork.found(plan, in: directory, at: WallClock.command.now)
            let nodes = try LocalNetwork(directory: directory).nodes().map {
                (node: $0, addresses: try $0.addresses())
            }
            if json {
                return Output.json([
                    "network": .string(name), "hash": .string(document.hash.hex),
                    "directory": .string(directory),
                    "nodes": .array(
                        nodes.map { node, addresses in
                            [
                                "name": .string(node.name),
                                "directory": .string(node.directory),
                                "public": .string(addresses.publicURL),
                                "member": .string(addresses.memberURL),
                                "peers": (addresses.peers?.description).map {
                                    .string($0)
                                } ?? .null,
                            ]
                        }),
                ])
            }
            Output.line("network \(name)  \(document.hash)")
            for (node, addresses) in nodes {
                let peers = addresses.peers.map { "  peers \($0)" } ?? ""
                Output.line(
                    "\(node.name)  public \(addresses.publicURL)"
                        + "  member \(addresses.memberURL)\(peers)")
            }
            Output.line(founding.purpose.consequence)
            let safety: NetworkSafety = NetworkSafety(document)
            if founding.purpose == .production { Output.line(safety.summary) }
            if !safety.risks.isEmpty {
                Output.line("unsafe: " + safety.risks.map(\.problem).joined(separator: "; "))
            }
            Output.line("run it with: drec network up \(directory)")
        }
    }
}
