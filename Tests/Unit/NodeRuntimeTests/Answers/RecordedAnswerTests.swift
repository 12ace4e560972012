import Foundation
import Gateway
import HTTPTypes
import Hummingbird
import HummingbirdTesting
import Ledger
import LedgerSchema
import NIOCore
import NodeAPI
import NodeRuntime
import Primitives
import SampleNetworks
import Store
import Testing
import Wire

extension NodeSuites {
    /// Programs of others read these: a change of one byte is seen here first.
    @Suite("Recorded answers")
    struct RecordedAnswerTests {
        @Test("A chain with every kind of transaction is told as it was written down")
        func answers() async throws {
            let directory = try Directory()
            // Without a heartbeat the chain ends where the history does, however long this takes.
            let sample = SampleNetwork(name: "recorded") { $0.heartbeatMilliseconds = 0 }
            let node = try RecordedAnswerTests.node(of: sample, in: directory)
            try await node.running { gateway in
                while try await gateway.status().notReadyBecause != nil { await Task.yield() }
                let router = makeRouter(
                    for: .members, gateway: gateway, metrics: { "" }, report: { _ in })
                let addresses = try await RecordedAnswerTests.addresses(gateway, router)
                try await RecordedAnswerTests.compare(addresses, with: "answers", router)
                try await RecordedAnswerTests.compare(["/openapi.json"], with: "openapi", router)
                try await RecordedAnswerTests.compareSubmissions(to: gateway, sample, router)
                try await RecordedAnswerTests.compareEvents(of: gateway)
                try await Application(router: router).test(.live) { client in
                    try await RecordedVerbs.compare(at: #require(client.port))
                }
            }
            try node.close()
        }

        @Test("The chain is left for the tests of the archive's queries")
        func keptChain() throws {
            guard let proofs = ProcessInfo.processInfo.environment["DREC_PROOFS"] else { return }
            let directory: Directory = try Directory()
            let sample: SampleNetwork = SampleNetwork { $0.heartbeatMilliseconds = 0 }
            try RecordedAnswerTests.node(of: sample, in: directory, sharingMeter: true).close()
            try Data(sample.genesis.json.canonicalBytes)
                .write(to: URL(filePath: directory.path + "/genesis.json"))
            let (files, chains): (FileManager, String) = (.default, proofs + "-chains")
            try files.createDirectory(atPath: chains, withIntermediateDirectories: true)
            try? files.removeItem(atPath: chains + "/every kind")
            try files.copyItem(atPath: directory.path, toPath: chains + "/every kind")
        }

        @Test("Every refusal has the number, the name and the words that were written down")
        func refusals() throws {
            var recording = try Recording("refusals")
            for code in RefusalCode.allCases {
                recording.hear("\(code.name)\n\(code.sentence)\n", at: "\(code.rawValue)")
            }
            try recording.compare()
        }

        /// What streams and webhooks are made of.
        private static func compareEvents(of gateway: NodeGateway) async throws {
            let feed = EventFeed(gateway: gateway)
            var recording = try Recording("events")
            var messages = try Recording("webhooks")
            var kinds: Set<EventKind> = []
            for height in 1...(try await gateway.status().height.rawValue) {
                let block = try #require(try await feed.block(Height(height)))
                for event in block.events {
                    let json = String(decoding: event.json, as: UTF8.self)
                    recording.hear(
                        "\(event.kind.rawValue) \(event.time)\n\(json)\n", at: event.place.text)
                    // The envelope is the same for all of a kind.
                    if kinds.insert(event.kind).inserted {
                        let message = String(decoding: event.message, as: UTF8.self)
                        messages.hear("\(message)\n", at: event.kind.rawValue)
                    }
                }
            }
            try recording.compare()
            try messages.compare()
        }

        /// A node at the end of the history, which votes for nothing in it again.
        static func node(
            of sample: SampleNetwork, in directory: Directory, sharingMeter: Bool = false
        ) throws -> RunningNode {
            let store = try ChainStore(
                path: directory.chain, genesis: sample.genesis, creating: true, durable: false)
            _ = try RecordedHistory(sample, in: store, sharingMeter: sharingMeter)
            let head = try store.load().head
            try store.close()
            try SafetyStore(
                path: directory.safety, network: sample.network,
                key: SampleNetwork.voteKey.publicKey,
                creating: .completeAbove(
                    SafetyStore.Place(epoch: head.epoch.rawValue, view: head.view.rawValue)),
                durable: false
            ).close()
            return try RunningNode(
                sample, in: directory, clock: StandingClock(head.timeMilliseconds))
        }

        private static func compare(
            _ addresses: [String], with name: String, _ router: Router<BasicRequestContext>
        ) async throws {
            let answers = try await Application(router: router).test(.router) { client in
                var answers: [(address: String, answer: String)] = []
                for address in addresses {
                    let first = try await answer(of: client, at: address)
                    answers.append((address, first))
                    let parts = first.components(separatedBy: "\"next\":\"")
                    guard address.hasSuffix("?limit=1"), parts.count == 2 else { continue }
                    let cursor = parts[1].prefix { $0 != "\"" }
                    let second = "\(address)&cursor=\(cursor)"
                    answers.append((second, try await answer(of: client, at: second)))
                }
                return answers
            }
            var recording = try Recording(name)
            for (address, answer) in answers { recording.hear(answer, at: address) }
            try recording.compare()
        }

        /// A transaction that is final already, and one that is refused: neither makes a block.
        private static func compareSubmissions(
            to gateway: NodeGateway, _ sample: SampleNetwork, _ router: Router<BasicRequestContext>
        ) async throws {
            var sample = sample
            let trade = try #require(try await gateway.transactionBytes(at: LogIndex(17)))
            let stranger = sample.trade([SampleNetwork.range(1, 2)], from: "stranger", 3, to: 2)
            var recording = try Recording("submissions")
            for (name, bytes) in [("final", trade), ("refused", [UInt8](stranger))] {
                let told = try await Application(router: router).test(.router) { client in
                    try await answer(of: client, at: "/v1/transactions", posting: bytes)
                }
                recording.hear(told, at: "POST /v1/transactions, \(name)")
            }
            try recording.compare()
        }

        /// Each route with each of its filters, as JSON and as CSV, from the description.
        private static func addresses(
            _ gateway: NodeGateway, _ router: Router<BasicRequestContext>
        ) async throws -> [String] {
            let document = try await Application(router: router).test(.router) { client in
                try await client.execute(uri: "/openapi.json", method: .get) { response in
                    try CanonicalJSON(
                        parsing: Array(response.body.readableBytesView), limit: 10_000_000)
                }
            }
            let paths = try #require(document.object?["paths"]?.object)
            var addresses: [String] = []
            for name in routeNames(for: .members, gateway: gateway)
            where name.hasPrefix("GET ") {
                let route = String(name.dropFirst(4))
                guard !RecordedAddresses.leftOut.contains(route) else { continue }
                let operation = paths[route.replacing("/**", with: "/{id}")]?.object?["get"]?.object
                let names = operation?["parameters"]?.array?.compactMap { parameter -> String? in
                    guard parameter.object?["in"]?.string == "query" else { return nil }
                    return parameter.object?["name"]?.string
                }
                let ids = RecordedAddresses.ids[route] ?? []
                #expect(!ids.isEmpty || !(route.contains("{") || route.contains("*")), "\(route)")
                let places =
                    ids.isEmpty
                    ? [route]
                    : ids.map { route.replacing("{id}", with: $0).replacing("**", with: $0) }
                addresses += places
                guard let first = places.first, let names else { continue }
                if names.contains("format") {
                    addresses += ["\(first)?format=csv", "\(first)?limit=1"]
                }
                for name in names.sorted()
                where !["format", "limit", "cursor", "after"].contains(name) {
                    let value = try #require(
                        RecordedAddresses.filters["\(route) \(name)"]
                            ?? RecordedAddresses.filters[name], "\(route) takes \(name)")
                    let text = value.replacing(" ", with: "%20")
                    addresses.append("\(first)?\(name)=\(text)")
                }
            }
            let trade = try #require(try await gateway.transaction(at: LogIndex(17)))
            return addresses
                + RecordedAddresses.hashed(
                    transaction: trade.id.hex, key: key("buyer").publicKey.hex,
                    operation: Array(SampleNetwork.round(0).operation).hex)
        }

        /// Status, media type and body; of bytes and proofs how many there are and their hash.
        private static func answer(
            of client: any TestClientProtocol, at address: String, posting sent: [UInt8]? = nil
        ) async throws -> String {
            let headers: HTTPFields = sent == nil ? [:] : [.contentType: "application/protobuf"]
            return try await client.execute(
                uri: address, method: sent == nil ? .get : .post, headers: headers,
                body: sent.map { ByteBuffer(bytes: $0) }
            ) { response in
                let type = response.headers[.contentType] ?? "no type"
                let bytes = Array(response.body.readableBytesView)
                let isText = type.hasPrefix("text/") || type.hasSuffix("json")
                let body =
                    isText && !address.contains("/proof")
                    ? String(decoding: bytes, as: UTF8.self).replacing("\r\n", with: "\\r\n")
                    : "\(bytes.count) bytes, SHA-256 \(Digest.sha256(bytes).hex)"
                return "\(response.status.code) \(type)\n\(body)\n"
            }
        }
    }
}
