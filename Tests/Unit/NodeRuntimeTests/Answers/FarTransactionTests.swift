import Explorer
import Foundation
import Gateway
import HTTPTypes
import Hummingbird
import HummingbirdTesting
import Ledger
import NIOCore
import NodeAPI
import NodeRuntime
import Primitives
import Replica
import SampleNetworks
import Store
import Testing
import Wire

@testable import Archive

extension NodeSuites {
    /// A trap ends the process of the tests, and its backtrace names the line.
    @Suite("Far numbers in transactions")
    struct FarTransactionTests {
        /// Also −1 and the ends of the 32-bit types, to which decoding cuts them.
        private static let numbers: [UInt64] = [.max, 1 << 63, (1 << 63) - 1, 0]
        private static let isQuick = ProcessInfo.processInfo.environment["DREC_TIER"] == "quick"

        private let sample = SampleNetwork(name: "recorded") { $0.heartbeatMilliseconds = 0 }

        @Test("The rules refuse each one, or the node stores it, continues and serves it")
        func everyField() async throws {
            let history = try history()
            var pending = try acceptedVariants(of: history)
            #expect(pending.joined().count > 20)
            // A variant can make later transactions invalid, so their variants need another chain.
            repeat {
                let directory = try Directory()
                let changed = try write(history, taking: &pending, in: directory)
                try #require(!changed.isEmpty)
                try await serve(changed, from: directory)
            } while !pending.joined().isEmpty && !Self.isQuick
        }

        private func newStore(in directory: Directory) throws -> ChainStore {
            try ChainStore(
                path: directory.chain, genesis: sample.genesis, creating: true, durable: false)
        }

        private func history() throws -> [Transaction] {
            let directory = try Directory()
            defer { withExtendedLifetime(directory) {} }
            let store = try newStore(in: directory)
            _ = try RecordedHistory(sample, in: store)
            var entries: [Data] = []
            while let bytes = try store.readNow({
                try $0.transactionBytes(at: LogIndex(UInt64(entries.count)))
            }) {
                entries.append(bytes)
            }
            try store.close()
            return try #require(Transaction.submissions(ofEntries: entries)).map {
                try sample.decoded($0)
            }
        }

        /// Tries each field with each number, up to the first step at which the rules accept it.
        ///
        /// - Returns: for each step the accepted variants, joined where the rules allow it.
        private func acceptedVariants(of history: [Transaction]) throws -> [[Transaction]] {
            let directory = try Directory()
            defer { withExtendedLifetime(directory) {} }
            var chain = try StoredReplica(newStore(in: directory), network: sample.network)
            var accepted: Set<[UInt64]> = []
            var variants: [[Transaction]] = []
            for (step, transaction) in history.enumerated() {
                func variant(
                    of base: Transaction, _ path: TransactionNumbers.Path, _ number: UInt64
                ) throws -> Transaction? {
                    let numbers = TransactionNumbers(transaction: base, network: sample.network)
                    guard let changed = numbers.setting(path, to: number) else { return nil }
                    return try accepts(changed, at: step, chain) ? changed : nil
                }
                let paths = TransactionNumbers(transaction: transaction, network: sample.network)
                    .paths
                variants.append([])
                for number in Self.numbers {
                    var joined: [Transaction] = []
                    for path in paths where !accepted.contains(path + [number]) {
                        guard let single = try variant(of: transaction, path, number) else {
                            continue
                        }
                        accepted.insert(path + [number])
                        if let last = joined.last, let both = try variant(of: last, path, number) {
                            joined[joined.count - 1] = both
                        } else {
                            joined.append(single)
                        }
                    }
                    variants[step] += joined
                }
                try #require(try append(transaction, at: step, to: &chain) != nil)
            }
            try chain.store.close()
            return variants
        }

        /// The time of a step of ``RecordedHistory``.
        private func milliseconds(at step: Int) -> UInt64 {
            SampleNetwork.beginning + UInt64(step + 1) * 60_000
        }

        private func accepts(_ transaction: Transaction, at step: Int, _ chain: StoredReplica)
            throws -> Bool
        {
            try chain.store.inspect { access in
                let state = ChainReplica.FinalState(leaves: access, bucket: access.bucket)
                return try chain.replica.propose(
                    [transaction], now: milliseconds(at: step), on: state
                ).draft != nil
            }
        }

        /// - Returns: the entry, or nil after a refusal.
        private func append(_ transaction: Transaction, at step: Int, to chain: inout StoredReplica)
            throws -> LogIndex?
        {
            let block = try chain.make(
                now: milliseconds(at: step),
                finalise: { subject in
                    let signature = SampleNetwork.voteKey.sign(
                        .finalize, subject.payload(network: sample.network))
                    return ProtoFinalization(subject: subject, signatures: [0: signature])
                }, choose: { _ in [transaction] }
            ).block
            return block?.transactions.first?.index
        }

        /// Writes the history with a pending variant at each step that has one.
        ///
        /// - Returns: the entries of the variants.
        private func write(
            _ history: [Transaction], taking pending: inout [[Transaction]], in directory: Directory
        ) throws -> [LogIndex] {
            var chain = try StoredReplica(newStore(in: directory), network: sample.network)
            var changed: [LogIndex] = []
            for (step, transaction) in history.enumerated() {
                if let variant = pending[step].first,
                    let entry = try append(variant, at: step, to: &chain)
                {
                    pending[step].removeFirst()
                    changed.append(entry)
                } else {
                    _ = try append(transaction, at: step, to: &chain)
                }
            }
            for entry in changed { try archive(entry, of: chain.store) }
            try chain.store.close()
            return changed
        }

        private func archive(_ index: LogIndex, of store: ChainStore) throws {
            let entry = try store.readNow { access in
                let placements = Placement.records(in: try access.placementBytes(at: index) ?? [])
                return ArchiveEntry(
                    transaction: Array(try #require(try access.transactionBytes(at: index))),
                    receipt: try #require(try access.receiptBytes(at: index)),
                    network: sample.network)?.adding(placements)
            }
            for table in Table.all { _ = table.values(try #require(entry)) }
        }

        /// Requests the entries, the pages that they link to, and every route that reads.
        private func serve(_ entries: [LogIndex], from directory: Directory) async throws {
            let node = try RunningNode(
                sample, in: directory, clock: StandingClock(milliseconds(at: 1_000)))
            let gateway = node.gateway
            let pages = entries.map { "/entries/\($0.rawValue)" }
            let routes = routeNames(for: .members, gateway: gateway).filter { $0.hasPrefix("GET ") }
                .map { String($0.dropFirst("GET ".count)) }
                .filter { !RecordedAddresses.leftOut.contains($0) && $0 != "/v1/entries/{id}" }
            let paths = routes.flatMap { route in
                RecordedAddresses.ids[route]?.map { route.replacing("{id}", with: $0) } ?? [route]
            }
            let api = makeRouter(for: .members, gateway: gateway, metrics: { "" }, report: { _ in })
            _ = try await request(paths + pages.map { "/v1" + $0 }, from: api)
            let site = Router()
            PageRoutes(gateway: gateway, isForMembers: true).add(to: site)
            let links = try await request(pages + ["/"], from: site)
            _ = try await request(Array(links.subtracting(pages)), from: site)
            try node.close()
        }

        /// - Returns: the links to pages in the responses.
        private func request(_ paths: [String], from router: Router<BasicRequestContext>)
            async throws -> Set<String>
        {
            try await Application(router: router).test(.router) { client in
                var links: Set<String> = []
                var found = 0
                for path in paths {
                    let response = try await client.execute(uri: path, method: .get)
                    #expect(response.status != .internalServerError, "\(path)")
                    if response.status == .ok { found += 1 }
                    for rest in String(buffer: response.body).components(separatedBy: "<a href=\"/")
                        .dropFirst()
                    {
                        links.insert("/" + rest.prefix { !"\"?".contains($0) })
                    }
                }
                #expect(found > 0)
                return links.filter { !$0.hasPrefix("/v1/") && !$0.hasPrefix("/blocks/") }
            }
        }
    }
}
