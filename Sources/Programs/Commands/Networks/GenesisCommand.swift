import ArgumentParser
import Client
package import Ledger
import NodeRuntime
import Primitives
import Wire

struct GenesisCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "genesis", abstract: "Create and check a genesis file.",
        subcommands: [New.self, Compose.self, Show.self, Verify.self])

    struct New: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "new",
            abstract: "Write a genesis file for a network of one authority, run by the initiative.",
            discussion: """
                Example: drec genesis new genesis.json --name local --initiative-key a1.key \
                --vote-key vote.key --tls-key tls.key --log-key log.key
                """)
        @Argument(help: "The file to write; it must not exist.") var file: String
        @Option(help: "The network's name: a-z, 0-9 and -.") var name: String
        @Option(help: "Key file of the initiative, A1.") var initiativeKey: String
        @Option(help: "Key file that signs votes.") var voteKey: String
        @Option(help: "Key file of the node's connections.") var tlsKey: String
        @Option(help: "Key file that signs the log.") var logKey: String
        @Option(help: "Legal name of the initiative.") var legalName = "The Initiative"
        @Option(help: "Country of the initiative, such as KEN or Kenya.") var country = "CHE"
        @Option(help: .yields) var yields: String?
        @OptionGroup var founding: FoundingRoutes
        @Flag(help: "Print JSON.") var json = false

        func run() async throws {
            var document = try GenesisFile.document(
                name: name, legalName: legalName, country: country,
                initiative: try AccountKeys.load(initiativeKey, option: "--initiative-key")
                    .publicKey,
                vote: try KeyFile.load(voteKey, option: "--vote-key").publicKey,
                tls: try KeyFile.load(tlsKey, option: "--tls-key").publicKey,
                log: try KeyFile.load(logKey, option: "--log-key").publicKey, yields: yields,
                routes: try founding.routes())
            try document.adoptSettings(for: founding.purpose)
            if let violation = document.violation { throw ClientFailure.failed("\(violation)") }
            try NewFile.requireFree(file)
            try await NewTakeoverKey.provide(nil, option: "--initiative-key", beside: initiativeKey)
            {
                document.initiative.takeoverKey = PublicKey(bytes: $0)
                try GenesisFile.write(document, to: file)
            }
            let answer: CanonicalJSON = [
                "network": .string(name), "hash": .string(document.hash.hex),
            ]
            Output.line(json ? Output.escaped(answer) : document.hash.hex)
            NetworkSafety(document).warn()
        }
    }

    struct Show: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "show",
            abstract: "Show the contents of a genesis file.",
            discussion: "Example: drec genesis show genesis.json")
        @Argument(help: "The genesis file.") var file: String
        @Flag(help: "Print JSON.") var json = false

        func run() async throws {
            let document = try GenesisFile.load(file)
            if json { return Output.json(document.json) }
            Output.line("network      \(document.name)")
            Output.line("hash         \(document.hash)")
            Output.line("founded      \(document.founded)")
            Output.line("initiative   \(document.initiative.legalName)")
            for authority in document.authorities {
                Output.line("authority    \(authority.name)  \(authority.voteKey)")
            }
            for yield in document.yields {
                Output.line("yield        \(yield.country) \(yield.kwhPerKwp) kWh/kWp a year")
            }
            for item in document.routes?.programmes ?? [] {
                Output.line("programme    \(item.number) \(item.programme.code)")
            }
            for share in document.routes?.units ?? [] {
                Output.line("units        A\(share.account) \(share.micro.millionth) EDM")
            }
        }
    }

    struct Verify: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "verify",
            abstract: "Check a genesis file, its hash, and that it matches the members' requests.",
            discussion: """
                With --request, which may be given several times, the network's name, the \
                authority, its keys and its account must be those of the join request. A member \
                checks its own before it starts a node, and compares the hash with the others.

                Example: drec genesis verify genesis.json --request join.json
                """)
        @Argument(help: "The genesis file.") var file: String
        @Option(help: "The expected hash.") var hash: Digest?
        @Option(help: "A join request that it must fulfil.") var request: [String] = []
        @Flag(help: "Print JSON.") var json = false

        func run() async throws {
            let document = try GenesisFile.load(file)
            if let hash, hash != document.hash {
                throw ClientFailure.refused("--hash: the document's hash is \(document.hash)")
            }
            let asked = try request.map { path in
                let request = try JoinRequestFile.load(path)
                if let deviation = document.deviation(from: request) {
                    throw ClientFailure.refused("--request \(path): \(deviation)")
                }
                return request.name
            }
            let members = zip(document.authorities, document.authorityAccounts)
                .filter { asked.contains($0.0.name) }
            var answer: [String: CanonicalJSON] = [
                "network": .string(document.name), "hash": .string(document.hash.hex),
                "valid": true,
            ]
            if !asked.isEmpty {
                answer["asAsked"] = .array(members.map { .string($0.0.name) })
            }
            let safety: NetworkSafety = NetworkSafety(document)
            defer { safety.warn() }
            if json { return Output.json(.object(answer)) }
            Output.line("valid  \(document.hash)")
            for (authority, account) in zip(document.authorities, document.authorityAccounts) {
                let name: String = (authority.operatedBy ?? document.initiative).legalName
                Output.line("member  \(account)  \(authority.name)  \(name)")
            }
            for (authority, account) in members {
                Output.line("as asked  \(account)  \(authority.name)")
            }
            Output.note("settings: \(safety.summary)")
        }
    }
}

/// Genesis documents on disk.
package enum GenesisFile {
    package static func load(_ path: String) throws -> GenesisDocument {
        do {
            return try GenesisDocument(
                parsing: try KeyFile.readFile(path, limit: GenesisDocument.byteLimit))
        } catch let error as GenesisError {
            throw ClientFailure.failed("\(path): \(error)")
        }
    }

    package static func write(_ document: GenesisDocument, to path: String) throws {
        if let violation = document.violation { throw ClientFailure.failed("\(violation)") }
        try NewFile.write(document.json.canonicalBytes, to: path)
    }

    /// A document of one authority that the initiative runs, founded now.
    static func document(
        name: String, legalName: String, country: String, initiative: PublicKey,
        vote: PublicKey, tls: PublicKey, log: PublicKey, yields: String?,
        routes: GenesisDocument.Routes? = nil,
        founded: Timestamp = SystemClock.now
    ) throws -> GenesisDocument {
        guard let code = CountryCode(argument: country) else {
            throw ClientFailure.failed("the country must be three letters A-Z")
        }
        return GenesisDocument(
            name: name, founded: founded,
            initiative: GenesisDocument.Organisation(
                legalName: legalName, country: code,
                keys: [GenesisDocument.Key(publicKey: initiative, roles: .all)]),
            authorities: [
                GenesisDocument.Authority(
                    name: "authority-0", operatedBy: nil, voteKey: vote, tlsKey: tls,
                    logKey: log)
            ], parameters: GenesisDocument.newParameters,
            yields: try yields.map { try YieldTable.yields(in: $0) } ?? [], routes: routes)
    }
}
