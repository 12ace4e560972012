import Explorer
import Foundation
import Gateway
import HTTPTypes
import Hummingbird
import HummingbirdTesting
import Ledger
import LedgerSchema
import NIOCore
import NodeRuntime
import PageText
import Primitives
import SampleNetworks
import Testing
import Verifier
import Wire

extension NodeSuites {
    /// Where a switch over kinds has a default, a kind that falls into it wrongly is seen here.
    @Suite("A chain with every kind")
    struct EveryKindTests {
        private func recorded(_ body: @Sendable (NodeGateway) async throws -> Void) async throws {
            let directory = try Directory()
            let sample = SampleNetwork(name: "recorded") { $0.heartbeatMilliseconds = 0 }
            let node = try RecordedAnswerTests.node(of: sample, in: directory)
            try await node.running { gateway in
                while try await gateway.status().notReadyBecause != nil { await Task.yield() }
                try await body(gateway)
            }
            try node.close()
        }

        private func all<Item: Listed>(
            _ type: Item.Type, _ gateway: NodeGateway
        ) async throws -> [Item] {
            let page = try await gateway.list(ListQuery<Item>(), behind: nil, limit: 200)
            let isWhole = page.next == nil && !page.items.isEmpty
            #expect(isWhole)
            return page.items
        }

        @Test("It has every action, event and movement of lots, and ends with every status")
        func complete() async throws {
            try await recorded { gateway in
                let entries = try await all(TransactionRecord.self, gateway)
                let actions = entries.compactMap(\.body.action).map { ActionName($0) }
                #expect(Set(actions) == Set(ActionName.allCases))
                let events = entries.flatMap(\.receipt.events)
                let names = events.compactMap { $0.event?.described.name }
                // Proposals need several members, which test_shared_control.py has.
                #expect(Set(names) == Set(EventName.allCases).subtracting([.proposalChanged]))
                // Other events stand for the movement that is unspecified.
                let movements = events.map { $0.lotsMoved.action }
                #expect(Set(movements) == Set(ProtoLotsAction.allCases))
                let statuses = try await all(LotRecord.self, gateway).map(\.status)
                #expect(Set(statuses) == Set(ProtoLotStatus.counted))
            }
        }

        @Test("Every entry has a page with a sentence for each event")
        func pages() async throws {
            try await recorded { gateway in
                let count = try await gateway.status().logSize
                let router = Router()
                PageRoutes(gateway: gateway, isForMembers: false, site: PublicSite())
                    .add(to: router)
                try await Application(router: router).test(.router) { client in
                    for index in 0..<count {
                        let response = try await client.execute(
                            uri: "/entries/\(index)", method: .get)
                        let body = String(buffer: response.body)
                        let isTold = !body.contains("<li></li>") && !body.contains("An event that")
                        #expect(response.status == .ok && isTold, "entry \(index)")
                    }
                }
            }
        }

        @Test("No page that links lead to has English left in the pseudo-language")
        func translated() async throws {
            try await recorded { gateway in
                let entries = (0..<(try await gateway.status().logSize)).map { "/entries/\($0)" }
                let names = try await all(AccountRecord.self, gateway).map(\.value.legalName)
                let statements = try await all(RedemptionRecord.self, gateway)
                let sheet =
                    "/redemptions/" + statements.map { String($0.position) }.joined(separator: ",")
                let router = Router()
                PageRoutes(gateway: gateway, isForMembers: true).add(to: router)
                try await Application(router: router).test(.router) { client in
                    var pending = ["/", "/operation", "/search", sheet] + entries
                    var seen = Set(pending)
                    while let path = pending.popLast() {
                        let body = try await client.execute(
                            uri: path, method: .get, headers: [.acceptLanguage: "en-XA"]
                        ).body
                        // Titles and diagrams cannot mark names as users' text, and cut them.
                        let english = PageText(Array(buffer: body)).untranslated(except: [
                            "http://localhost" + path
                        ]).filter { word in
                            !names.contains { $0.hasPrefix(word) || $0.contains(" " + word) }
                        }
                        #expect(english.isEmpty, "\(path): \(english)")
                        pending += pageLinks(in: String(buffer: body)).filter {
                            seen.insert($0).inserted
                        }
                    }
                    let folders = [
                        "drecs", "devices", "accounts", "projects", "blocks", "offers",
                        "redemptions", "reservations", "verifications",
                    ]
                    for folder in folders { #expect(seen.contains { $0.hasPrefix("/\(folder)/") }) }
                }
            }
        }

        /// Links to pages, without their queries and without the second URLs that hashes give them.
        private func pageLinks(in body: String) -> [String] {
            let links: [String] = body.components(separatedBy: "<a href=\"/").dropFirst().map {
                "/" + $0.prefix { !"\"?".contains($0) }
            }
            return links.filter { !$0.hasPrefix("/v1/") && !$0.hasPrefix("/log/") && $0.count < 64 }
                // The manual is only in English.
                .filter { !$0.hasPrefix("/manual") }
        }

        @Test("Every lot has a proof that holds, and was minted by an entry")
        func proofs() async throws {
            try await recorded { gateway in
                for lot in try await all(LotRecord.self, gateway) {
                    let file = try await gateway.proof(of: .drecs(lot.range), goingOnFrom: nil)
                    let bytes = try #require(file).bytes
                    let report = ProofCheck.report(on: bytes, genesis: gateway.network.genesis)
                    #expect(report.holds, "\(lot.range): \(report.lines)")
                    let steps = try await gateway.provenance(of: lot.range)?.steps ?? []
                    let isMinted = steps.contains { $0.from == nil }
                    #expect(isMinted, "\(lot.range)")
                }
            }
        }

        @Test("Series, countries and the network count what the lots have in each status")
        func totals() async throws {
            try await recorded { gateway in
                let lots = try await all(LotRecord.self, gateway)
                let series = try await all(PoolRecord.self, gateway).flatMap(\.series)
                let countries = try await gateway.statistics().countries
                let totals = try await gateway.totals()
                for status in ProtoLotStatus.counted {
                    let held = lots.filter { $0.status == status }.map(\.range.count).reduce(0, +)
                    let bySeries = series.map { $0.value[status] }.reduce(0, +)
                    let byCountry = countries.map { $0.byStatus[status] }.reduce(0, +)
                    let sums: Set<UInt64> = [bySeries, byCountry, totals.byStatus[status]]
                    #expect(sums == [held], "\(status)")
                }
                let issued = series.map(\.value.issuedWattHours).reduce(0, +)
                #expect(totals.issuedWattHours == issued)
            }
        }

        @Test("The store follows every event that issues energy or takes its evidence away")
        func energy() {
            // ChainAccess+Verified names these, and passes over all others.
            let followed: Set<EventName> = [.energyPlaced, .energyIssued, .energyFrozen]
            let found = EventName.allCases.filter { event in
                event.type.fields.contains { $0.name == "issues" || $0.name == "intervals" }
            }
            #expect(Set(found) == followed)
        }
    }
}
