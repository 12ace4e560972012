import ArgumentParser
import Client
import Foundation
import Ledger
import NodeRuntime
import Peering
import Primitives
import Store

struct NodeCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "node", abstract: "Create, run and inspect a node.",
        subcommands: [
            Init.self, Run.self, Status.self, Inspect.self, BackupCommand.self,
            RestoreCommand.self, Snapshot.self, Webhook.self, SourceCommand.self,
        ])

    struct Run: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "run",
            abstract: "Run a node until it is stopped; it must have been created first.",
            discussion: """
                Settings come from flags, then from the environment (DREC_NODE_DATA, \
                DREC_NODE_PUBLIC_PORT, …), then from the file.

                Example: drec node run --config node-0/node.json --public-port 9000
                """)
        @Option(help: "Configuration file, JSON.") var config: String?
        @Option(help: "Data directory.") var data: String?
        @Option(help: "Genesis file.") var genesis: String?
        @Option(help: "Key file that signs votes; an observer has none.") var voteKey: String?
        @Option(help: "Key file of the connections with peers.") var tlsKey: String?
        @Option(help: "Key file that signs the log.") var logKey: String?
        @Option(help: "JSON file of the authorities' addresses by their names.")
        var peers: String?
        @Option(help: "anyone, none, or a file of the TLS keys of observers that may connect.")
        var observers: String?
        @Option(help: "Host of the public endpoint.") var publicHost: String?
        @Option(help: "Port of the public endpoint; 0 lets the system choose.")
        var publicPort: String?
        @Option(help: "Host of the member endpoint.") var memberHost: String?
        @Option(help: "Port of the member endpoint.") var memberPort: String?
        @Option(help: "Host where peers connect.") var peerHost: String?
        @Option(help: "Port where peers connect.") var peerPort: String?
        @Option(help: "trace, debug, info, notice, warning, error or critical.")
        var logLevel: String?
        @Flag(
            help: ArgumentHelp(
                "Sign again although the record of this node's votes is lost.",
                discussion: """
                    You confirm that no other process votes with this key. The node first asks its \
                    peers for their progress, and only signs beyond that point. Needed once, after \
                    safety.sqlite was lost.
                    """))
        var resumeSigning = false
        @Option(
            help: ArgumentHelp(
                "With --resume-signing: an authority that will not come back, by its name.",
                discussion: """
                    The node does not wait to hear from it. May be given several times. Never \
                    start that authority again with its old data.
                    """))
        var without: [String] = []
        @Flag(
            help: ArgumentHelp(
                "With --resume-signing: continue even if too many authorities lost their votes.",
                discussion: """
                    Blocks that only the lost machines had are then permanently lost, and others \
                    take their place. Read 'drec help back-up-and-restore' first.
                    """))
        var giveUpLostBlocks = false

        func validate() throws {
            guard resumeSigning || (without.isEmpty && !giveUpLostBlocks) else {
                throw ValidationError(
                    "--without and --give-up-lost-blocks go with --resume-signing.")
            }
        }

        func run() async throws {
            try DescriptorLimit.require(DescriptorLimit.node)
            let flags = [
                "data": data, "genesis": genesis, "voteKey": voteKey,
                "public.host": publicHost, "public.port": publicPort,
                "member.host": memberHost, "member.port": memberPort, "tlsKey": tlsKey,
                "logKey": logKey, "peer.host": peerHost, "peer.port": peerPort,
                "peers": peers, "observers": observers, "log.level": logLevel,
            ].compactMapValues { $0 }
            let folder: String? = config.map {
                URL(fileURLWithPath: $0).deletingLastPathComponent().path
            }
            for path in [folder, data].compactMap(\.self)
            where NewDirectory(path, for: .node).isUnfinished {
                throw ClientFailure.failed(
                    "\(path) is unfinished: repeat its drec node init or drec node restore")
            }
            var configuration = try NodeConfiguration.load(file: config, flags: flags)
            if resumeSigning {
                configuration.signingWord = ResumeConfirmation(
                    without: without, givesUpLostBlocks: giveUpLostBlocks)
            }
            try await NodeRunner.run(configuration) {
                config.map(NodeConfiguration.recordEnvironment)
            }
        }
    }

    struct Status: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "status",
            abstract: "Show whether a node is healthy, and how it sees its network.",
            discussion: """
                The first line says what is wrong and what to do, or that all is well. \
                Operator-only details come from the member port and are omitted without it. Exits \
                with 2 if the node is not ready, no blocks are being finalized, or an authority is \
                not signing, and with 3 if the first line says ATTENTION.

                Example: drec node status

                Example: drec node status --all
                """)
        @OptionGroup var member: MemberOptions
        @Flag(help: "Show all details.") var all = false

        func run() async throws {
            // During an upgrade, operators watch nodes that still run the previous version.
            var client: NodeClient = member.client
            client.versionCheck = nil
            let status = try await client.getWithJSON(.status)
            let operation = try await member.isOfOneNode ? client.operationReport() : nil
            let report = NodeReport(status: status.value, operation: operation?.value)
            // A node that is not ready may refuse the requests.
            let safety: NetworkSafety? = try? await NetworkSafety(client)
            let whole: CanonicalJSON = .object(
                (status.json.object ?? [:]).merging(safety?.json ?? [:]) { _, new in new }
                    .merging(["operation": operation?.json ?? .null]) { _, new in new })
            if member.node.json {
                Output.json(whole)
            } else {
                for line in report.lines { Output.line(line) }
                // A node that is not ready may refuse the request.
                if let vote = try? await client.missingVote() {
                    Output.line("rules".padding(to: 13) + "\(vote)")
                }
                safety?.lines.forEach(Output.line)
                if all { Output.line("\n" + whole.outline()) }
            }
            if let failure = report.failure { throw ClientFailure.failed(failure) }
            if report.needsAttention { throw ExitCode.findings }
        }
    }

    struct Inspect: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "inspect",
            abstract: "Examine a stopped node's chain.",
            discussion: """
                With --replay every block is executed again from genesis into a new file, and \
                chain, log, state and read models are compared row by row. With --rebuild the \
                read models are then replaced by the replayed ones. A node that was created from a \
                snapshot begins with it instead of genesis: base.snapshot in its data directory, \
                or another file of the same snapshot.

                Example: drec node inspect --config node-0/node.json --replay
                """)
        @Option(help: "Configuration file, JSON.") var config: String
        @Flag(help: "Execute every block again and compare.") var replay = false
        @Flag(help: "Replace the read models by replayed ones.") var rebuild = false
        @Option(
            help:
                "The snapshot that the node started from; not needed if it is in its directory."
        )
        var snapshot: String?
        @Flag(help: "Print JSON.") var json = false

        func run() async throws {
            let configuration = try NodeConfiguration.asStarted(config)
            try await ChainInspector(configuration: configuration, isJSON: json)
                .run(replay: replay || rebuild, rebuild: rebuild, snapshot: snapshot)
        }
    }
}
