import ArgumentParser
import Client
import Ledger
import Primitives

struct NetworkCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "network", abstract: "Create, join and run a network.",
        subcommands: [New.self, Join.self, Up.self, Status.self])

    struct Up: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "up",
            abstract: "Run a network's nodes until they are stopped.",
            discussion: """
                Each node is a process of its own, which writes its output to node.log in its \
                directory; all stop with this one. With --node, and where there is only one, the \
                node runs in this process. Environment settings of nodes (DREC_NODE_…) apply to a \
                single node only and are not passed to the others.

                Example: drec network up my-network

                Example: drec network up my-network --node 2
                """)
        @Argument(help: "The directory of the network.") var directory: String
        @Option(help: "Run only this node: node-2, observer-0, or 2 for node-2.")
        var node: String?
        @Option(help: "trace, debug, info, notice, warning, error or critical.")
        var logLevel = "info"

        func run() async throws {
            let network = LocalNetwork(directory: directory)
            let nodes = try node.map { [try network.node($0)] } ?? network.nodes()
            guard nodes.count == 1 else {
                return try await NodeProcesses(nodes: nodes, logLevel: logLevel).run()
            }
            try await NodeRunner.run(
                try NodeConfiguration.load(
                    file: nodes[0].configuration, flags: ["log.level": logLevel]))
        }
    }

    struct Status: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "status",
            abstract: "Show a network's health, as seen by one node or by all.",
            discussion: """
                With the directory of a local network all its nodes are asked, and whether they \
                agree at the height that all have reached. Exits with 2 if a node is not ready, \
                is left behind or cannot be reached, with 1 if nodes differ, and with 3 if a node \
                warns of a problem.

                Example: drec network status my-network
                """)
        @Argument(help: "The directory of a local network.") var directory: String?
        @OptionGroup var node: NodeOptions

        func run() async throws {
            if let directory {
                let network = LocalNetwork(directory: directory)
                let nodes = try network.nodes()
                return try await NetworkSurvey(
                    network: try GenesisFile.load(network.genesis).hash, nodes: nodes
                ).tell(json: node.json)
            }
            let status = try await node.client.getWithJSON(.status)
            let totals = try await node.client.getWithJSON(.totals)
            let report = NodeReport(status: status.value)
            if !node.json { report.headlines.forEach(Output.line) }
            let safety: NetworkSafety? = try? await NetworkSafety(node.client)
            var members: [String: CanonicalJSON] = node.json ? safety?.json ?? [:] : [:]
            members["status"] = status.json
            members["totals"] = totals.json
            node.display(.object(members))
            if !node.json { safety?.lines.forEach(Output.line) }
            if let failure = report.failure { throw ClientFailure.failed(failure) }
            if report.hasTroubles { throw ExitCode.findings }
        }
    }
}
