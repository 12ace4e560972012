import ArgumentParser
import Client
import Ledger
import Peering
import Primitives

extension NodeCommand {
    struct Init: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "init",
            abstract: "Create a node's data directory and configuration.",
            discussion: """
                An authority gives its vote key, and among several its TLS key and the others' \
                addresses, a JSON object of host:port by their names. An observer follows the \
                chain and answers queries without a vote; its TLS key is created if none is given.

                Example: drec node init node --genesis genesis.json --vote-key vote.key \
                --tls-key tls.key --log-key log.key --peers peers.json

                Example: drec node init observer --genesis genesis.json --observer \
                --peers peers.json
                """)
        @Argument(help: "The directory; created if missing.") var directory: String
        @Option(help: "The network's genesis file.") var genesis: String
        @Option(help: "Key file that signs votes.") var voteKey: String?
        @Flag(
            help: "The vote key has signed before and its record is lost: see node run --help.")
        var hasVoted = false
        @Flag(
            help: """
                The keys are of a seat that is not in the genesis file: one not yet granted \
                or, with --has-voted, one granted since.
                """)
        var newcomer = false
        @Option(help: "Key file of the connections with peers.") var tlsKey: String?
        @Option(help: "Key file that signs the log.") var logKey: String?
        @Option(help: "JSON file of the authorities' addresses.") var peers: String?
        @Flag(help: "Create an observer, which has no vote.") var observer = false
        @Option(help: "Port of the public endpoint.") var publicPort = 8080
        @Option(help: "Port of the member endpoint.") var memberPort = 8081
        @Option(help: "Port for peers; if omitted, this authority's port in --peers, or 7600.")
        var peerPort: Int?
        @Option(help: "Your join.json. It stands for the keys beside it, and for your address.")
        var request: String?
        @Option(
            help: """
                With --request: also create an observer with a portal in this directory. It gets \
                the given HTTP ports, and the authority those ten higher.
                """) var withObserver: String?
        @Option(help: "The HTTPS address of that portal, behind your proxy.") var portalAddress:
            String?
        @Flag(help: "Print JSON.") var json = false

        func run() async throws {
            guard
                request == nil
                    || [voteKey, tlsKey, logKey] == [nil, nil, nil] && !observer && peers != nil
            else {
                throw ValidationError(
                    "--request needs --peers, and replaces the keys and --observer")
            }
            guard withObserver == nil || request != nil, portalAddress == nil || withObserver != nil
            else {
                throw ValidationError(
                    "--portal-address needs --with-observer, which needs --request")
            }
            guard request != nil || observer == (voteKey == nil) else {
                throw ValidationError(
                    observer
                        ? "--vote-key: an observer has none"
                        : "--vote-key is missing; --observer makes a node without one")
            }
            guard !observer || !hasVoted else {
                throw ValidationError("--has-voted: an observer has no vote")
            }
            guard !observer || !newcomer else {
                throw ValidationError("--newcomer: an observer gets no seat")
            }
            let keepsObserver: Bool =
                withObserver.map { !NewDirectory($0, for: .node).isAvailable } == true
            let setup: NodeSetup = .init(
                directory: directory, genesis: genesis, voteKey: voteKey,
                hasVoted: hasVoted, isNewcomer: newcomer, tlsKey: tlsKey,
                logKey: logKey, peers: peers, publicPort: publicPort,
                memberPort: memberPort, peerPort: peerPort ?? announcedPort ?? 7600)
            if let request {
                var member: MemberSetup = try .init(setup, request: request, peerPort: peerPort)
                member.observerDirectory = withObserver
                member.portalAddress = portalAddress
                try await member.create()
            } else if case let folder = NewDirectory(directory, for: .node), folder.isAvailable {
                try await folder.fill { try NodeFiles.create(setup) }
            } else {
                try NodeFiles.create(setup)
            }
            var answer: [String: CanonicalJSON] = [
                "configuration": .string("\(directory)/node.json")
            ]
            answer["observerConfiguration"] = withObserver.map { .string("\($0)/node.json") }
            guard !json else { return Output.json(.object(answer)) }
            for path in [directory, keepsObserver ? nil : withObserver].compactMap(\.self) {
                Output.line("created \(path)/node.json")
            }
        }

        /// The port of this authority's join request. Faults of the files are reported later.
        private var announcedPort: Int? {
            guard let peers, let voteKey, let key = try? KeyFile.load(voteKey).publicKey,
                let own = try? GenesisFile.load(genesis).authorities.first(where: {
                    $0.voteKey == key
                })
            else { return nil }
            return try? PeersFile.load(peers).addresses[own.name]?.port
        }
    }
}
