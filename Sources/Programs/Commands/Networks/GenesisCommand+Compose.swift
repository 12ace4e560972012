import ArgumentParser
import Client
import Foundation
package import Ledger
import Peering
package import Primitives

extension GenesisCommand {
    struct Compose: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "compose",
            abstract: "Compose a genesis file from the members' join requests.",
            discussion: """
                Every request is checked. The initiative's authority comes first, the others by \
                name; the same requests, yields and --founded give the same document, byte for \
                byte. The nodes' addresses go into peers.json next to it, which is not part of the \
                document and may change.

                Example: drec genesis compose genesis.json join-initiative.json join-south.json
                """)
        @Argument(help: "The file to write; it must not exist.") var file: String
        @Argument(help: "The members' join requests, one of them the initiative's.")
        var requests: [String]
        @Option(help: .yields) var yields: String?
        @OptionGroup var founding: FoundingRoutes
        @Option(help: "The network's creation time; now if omitted.")
        var founded: Moment?
        @Option(help: "The file of addresses; peers.json beside the document if not given.")
        var peers: String?
        @Flag(help: "Print JSON.") var json = false

        func run() async throws {
            let requests = try requests.map { try JoinRequestFile.load($0) }
            var document = try GenesisFile.document(
                composing: requests, founded: founded?.timestamp ?? SystemClock.now,
                yields: yields, routes: try founding.routes())
            try document.adoptSettings(for: founding.purpose)
            let addresses = Dictionary(
                requests.map { ($0.name, $0.address) },
                uniquingKeysWith: { first, _ in first })
            try write(document, PeersFile(addresses.compactMapValues(PeerAddress.init(text:))))
            tell(document, addresses)
            let safety: NetworkSafety = NetworkSafety(document)
            Output.note("settings: \(safety.summary)")
            safety.warn()
        }

        /// A file of addresses that is there stays, since its owner may have changed it.
        private func write(_ document: GenesisDocument, _ addresses: PeersFile) throws {
            let folder = URL(fileURLWithPath: file).deletingLastPathComponent().path
            let peers = peers ?? folder + "/peers.json"
            let isThere = FileManager.default.fileExists(atPath: peers)
            if isThere, try PeersFile.load(peers) != addresses {
                throw ClientFailure.failed(
                    "\(peers) already exists and has other addresses; give --peers another file")
            }
            // The genesis file comes last, so that the command can be repeated after a kill.
            try NewFile.requireFree(file)
            if !isThere { try addresses.write(to: peers) }
            try GenesisFile.write(document, to: file)
        }

        private func tell(_ document: GenesisDocument, _ addresses: [String: String]) {
            let members = zip(document.authorities, document.authorityAccounts)
            if json {
                return Output.json([
                    "network": .string(document.name), "hash": .string(document.hash.hex),
                    "authorities": .array(
                        members.map { authority, account in
                            [
                                "name": .string(authority.name),
                                "account": .string(account.description),
                                "address": .string(addresses[authority.name] ?? ""),
                            ]
                        }),
                ])
            }
            Output.line("network \(document.name)  \(document.hash)")
            for (authority, account) in members {
                Output.line("\(account)  \(authority.name)  \(addresses[authority.name] ?? "")")
            }
            Output.line(founding.purpose.consequence)
            let count: Int = document.authorities.count
            if Quorum.size(among: count) == count {
                Output.line("the network stops if one authority fails; four tolerate one failure")
            }
        }
    }
}

extension GenesisFile {
    /// A document of the members that ask for it.
    ///
    /// - Throws: ``ClientFailure/failed(_:)`` where the requests make no network.
    package static func document(
        composing requests: [JoinRequest], founded: Timestamp, yields: String?,
        routes: GenesisDocument.Routes? = nil
    ) throws -> GenesisDocument {
        do {
            return try GenesisDocument(
                composing: requests, founded: founded,
                parameters: GenesisDocument.newParameters,
                yields: try yields.map { try YieldTable.yields(in: $0) } ?? [], routes: routes)
        } catch let error as JoinRequestError {
            throw ClientFailure.failed("\(error)")
        } catch let error as GenesisError {
            throw ClientFailure.failed("\(error)")
        }
    }
}
