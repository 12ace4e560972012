import Client
import LedgerSchema
import Localization
import Markup
import Primitives
import Testing
import Workflows

@testable import FormData
@testable import PortalKit
@testable import PortalSamples
@testable import TradePages

@Suite struct RegistryPagesTests {
    private typealias Samples = TradingSamples

    @Test func `one frozen kWh holds back only its own MWh`() async throws {
        let parts: CanonicalJSON = [
            Samples.part("DREC104-2025-1..1999", "available"),
            Samples.part("DREC104-2025-2000", "frozen", use: "available"),
            Samples.part("EAC104-2025-3..4", "available"),
            Samples.part("EAC104-2025-5", "requested"),
        ]
        let node = TradingNode(lists: [
            "lots": [
                Samples.lot("EAC104-2025-1..5", "registryLocked").with(["standingParts": parts])
            ],
            "eacs": [Samples.certificate("EAC104-2025-1..4", number: 501)],
        ])
        let model = try await node.load("?due=104-2025", RegistryCertificatesModel.init)
        #expect(model.rows.map(\.numbers) == [501...501, 502...502, 503...504, nil])
        #expect(model.rows.map(\.isUsable) == [true, false, true, false])
        try expectPage(has: [
            "503..504 Sell", "1 of 1,000 kWh frozen", "no answer yet", "NJ-17, 2025",
            "Nothing is due",
        ]) {
            RegistryCertificatesView(model: model, mayTrade: true).page
        }
    }

    @Test func `certificates of many series are paged without a request for each`() async throws {
        let node = TradingNode(lists: [
            "lots": (201...251).map { Samples.lot("EAC\($0)-2025-1", "registryLocked") }
        ])
        let first = try await node.load("", RegistryCertificatesModel.init)
        let second = try await node.load(first.lots.links.next, RegistryCertificatesModel.init)
        try expectPage(has: ["EAC251-2025-1", "Show numbers"], lacks: ["EAC250", "Sell"]) {
            RegistryCertificatesView(model: second, mayTrade: false).page
        }
    }

    @Test(arguments: [(1, 2025), (2, 2026)])
    func `the page opens on a year of which a month is over`(month: Int, year: Int) throws {
        let series = ["104-2026", "104-2025"].compactMap { SeriesID($0) }
        let day = try #require(CivilDay(year: 2026, month: month, day: 11))
        let chosen = RegistryCertificatesModel.firstChoice(among: series, at: day.start)
        #expect(chosen?.vintage == UInt32(year))
    }

    @Test func `a registrar reaches all of its work and no other`() async throws {
        let spent = Samples.certificate("EAC104-2025-1..2", number: 501).with([
            "standingParts": [
                Samples.part("EAC104-2025-1", "available"),
                Samples.part("EAC104-2025-2", "redeemed"),
            ]
        ])
        let requests = (1...50).map {
            Samples.certificate(.string("EAC104-2024-\($0)"), number: nil)
        }
        let node = TradingNode(
            lists: [
                "eacs": requests + [
                    spent, spent.with(["retirement": "R-1", "awaiting": ""]),
                    spent.with(["programme": 1, "awaiting": "A9"]),
                ]
            ],
            records: ["accounts/A4/totals": Samples.totals([:], work: ["registryRequests": 50])])
        let first = try await node.load("", RegistrarModel.init)
        try expectPage(has: ["NJ-17 Hill <School> EAC104-2024-50", "Record the answer"]) {
            RegistrarView(model: first).page
        }
        let second = try await node.load(first.pending.links.next, RegistrarModel.init)
        #expect(second.pending.items.count == 1)
        try expectPage(has: [
            "Requests to answer 50", "EAC104-2025-2 New Jersey 1 502 Record the retirement",
        ]) {
            RegistrarView(model: second).page
        }
    }

    @Test func `the forms follow the state of the certificates`() throws {
        let range = try #require(DRECRange("EAC104-2025-1..2"))
        try expectPage(
            has: ["Record the issuance", "Record the refusal"], lacks: ["Is the date right"]
        ) {
            RegistryDecisionView(range: range, parts: [], isIssued: false).page
        }
        let form = FormState(values: FormValues(encoded: "do=retired&acceptDay=yes"))
        try expectPage(has: ["Record the retirement", "Is the date right"], lacks: ["refusal"]) {
            RegistryDecisionView(range: range, parts: [], isIssued: true, form: form).page
        }
        try expectPage(has: ["not been requested"]) { RegistryDecisionView.notRequested }
        try expectPage(has: ["Not a registrar"]) { RegistrarView.forbidden }
    }

    @Test(arguments: [
        ("2024-12-31", true, false), ("2026-06-16", false, false), ("2026-06-17", false, true),
    ])
    func `an early date is doubted and a future one refused`(
        day: String, isDoubted: Bool, isRefused: Bool
    ) async throws {
        let values = FormValues(encoded: "which=EAC104-2025-1&first=501&day=\(day)")
        let decision = try RegistryDecision(
            .issued, block: "", document: AccessSamples.digest,
            parsing: RegistryDecisionView.names.text(in: values))
        let found = try await problems { try TradingNode().trading.action(for: decision) }
        #expect((decision.doubt != nil) == isDoubted)
        #expect(Array(found.keys) == (isRefused ? [.day] : []))
    }
}
