import Client
import Foundation
import LedgerSchema
import Localization
import Markup
import Primitives
import Testing
import Wire
import Workflows

@testable import FormData
@testable import PortalKit
@testable import PortalSamples
@testable import TradePages

@Suite struct CertificatePagesTests {
    private typealias Samples = TradingSamples
    private let claim = "deed=use&beneficiary=Acme&purpose=Office&location=Kenya"
    private let node = TradingNode(lists: [
        "lots": ["DREC101-2024-1..5000", "DREC102-2025-1..900", "DREC101-2025-1..100"].map {
            TradingSamples.lot($0)
        }
    ])

    private func preview(_ query: String) async throws -> CertificateReview {
        try await CertificateForm.preview(FormValues(encoded: query), node.trading)
    }

    @Test func `the total includes a lot that is on the next page`() async throws {
        let lots = (0...50).map { Samples.lot("DREC101-2026-\($0 * 20 + 1)..\($0 * 20 + 20)") }
        let totals = Samples.totals([2025: [.frozen: 7], 2026: [.available: 1_020]])
        let node = TradingNode(lists: ["lots": lots], records: ["accounts/A4/totals": totals])
        let first = try await node.load("?vintage=2026", CertificatesModel.init)
        let view = CertificatesView(model: first, mayTrade: true)
        try expectPage(
            has: ["Available 1,020 kWh", "7 kWh are frozen", "Kenya, 2026 20", "Export CSV"],
            lacks: ["1001..1020"]
        ) { view.page }
        #expect(view.page.markup.contains(#"name="period" type="number" value="2026""#))
        #expect(first.lots.links.next?.contains("vintage=2026") == true)
        let second = try await node.load(first.lots.links.next, CertificatesModel.init)
        try expectPage(
            has: ["1001..1020", "First page", "You may not"], lacks: ["Next", "Preview"]
        ) {
            CertificatesView(model: second, mayTrade: false).page
        }
    }

    @Test func `an empty account is shown how to get certificates`() async throws {
        let model = try await TradingNode().load("", CertificatesModel.init)
        try expectPage(has: ["Upload readings", "account number, A4"], lacks: ["Preview"]) {
            CertificatesView(model: model, mayTrade: true).page
        }
    }

    @Test(arguments: [
        ("100", "DREC101-2025-1..100", nil),
        ("101", "DREC102-2025-1..101", "outside the market of"),
        ("1001&year=2024", "DREC101-2024-1..1001", "outside the period of"),
    ])
    func `a redemption takes its year, prefers its country, and warns otherwise`(
        amount: String, range: String, warning: String?
    ) async throws {
        let review = try await preview("\(claim)&period=2025&amount=\(amount)")
        let view = CertificateReviewView(
            model: review, holder: "Hill", values: FormValues(encoded: "for=A4"))
        try expectPage(
            has: [range, "1 Jan 2025 to 31 Dec 2025", warning ?? "for Acme"],
            lacks: warning == nil ? ["outside"] : []
        ) {
            try AccessSamples.page(view.answer)
        }
        #expect(
            try AccessSamples.page(view.answer).markup.contains(#"name="drecs" value="\#(range)""#))
    }

    @Test(arguments: [
        ("deed=transfer&to=a2&amount=1,200", "You transfer 1,200 kWh to شمس Solar (A2)"),
        ("deed=retire&amount=5&made=Ouganda", "DREC102-2025-1..5"),
    ])
    func `transfers and withdrawals are reviewed`(query: String, text: String) async throws {
        let view = CertificateReviewView(
            model: try await preview(query), holder: "Hill", values: FormValues(encoded: "for=A4"))
        try expectPage(has: [text, "cannot be undone"]) { try AccessSamples.page(view.answer) }
    }

    @Test func `each problem names its field`() async throws {
        let cases: [(String, Set<RequestField>)] =
            [
                (
                    "deed=use&amount=1.5&period=2025-13",
                    [.amount, .beneficiary, .purpose, .location, .period]
                ),
                ("\(claim)&amount=1&period=2026-07", [.period]),
                ("\(claim)&amount=1001&period=2025", [.amount]),
                ("\(claim)&amount=5000&year=2024&period=2026-06", []),
                ("\(claim)&amount=1&period=\(Int.max)", [.period]),
                (
                    "deed=retire&amount=1&made=Atlantis&madeBy=x&year=y",
                    [.country, .deviceKind, .vintage]
                ),
                ("deed=retire&amount=1.000", [.amount]), ("deed=retire&drecs=EAC", [.ranges]),
            ] + ["A4", "A9", "A99", ""].map { ("deed=transfer&amount=1&to=\($0)", [.recipient]) }
        for (query, fields) in cases {
            let found = try await problems { try await preview(query) }
            #expect(Set(found.keys) == fields, "\(query)")
        }
    }

    @Test func `statements are paged and filtered`() async throws {
        let redemptions = (Int64(1)...51).map { entry -> TradingNode.Record in
            [
                "entry": .integer(entry), "account": "A4",
                "beneficiary": .string("<Shop \(entry)>"), "kilowattHours": 20,
                "location": "DEU", "periodStart": Samples.day("2025-01-01"),
                "periodEnd": Samples.day("2026-01-01"),
                "purpose": "Light", "ranges": ["DREC101-2025-1..20"],
                "time": Samples.day("2026-02-01"),
            ]
        }
        let node = TradingNode(
            lists: ["redemptions": redemptions],
            records: ["accounts/A4/totals": Samples.totals([2025: [.redeemed: 1_020]])])
        let first = try await node.load("", StatementsModel.init)
        for url in [first.redemptions.links.next, "?beneficiary=<Shop 51>"] {
            let model = try await node.load(url, StatementsModel.init)
            try expectPage(has: ["1,020 kWh", "<Shop 51> Germany 20 Light"], lacks: ["Shop 50"]) {
                StatementsView(model: model).page
            }
        }
    }

    @Test func `a receipt reports each outcome`() throws {
        let summary = Phrase("Done")
        let cases: [(ReceiptView, String)] = [
            (
                .final(LogIndex(7), summary: summary, isRedemption: true, wasRepeated: false),
                "print the statement"
            ),
            (
                .final(LogIndex(7), summary: summary, isRedemption: false, wasRepeated: true),
                "not signed again"
            ),
            (.pending, "Do not do it again"), (.refused(summary), "Nothing was changed"),
            (.unknownTransaction, "expire after an hour"), (.unknownEntry, "No such receipt"),
        ]
        for (view, text) in cases { try expectPage(has: [text]) { view.page } }
        #expect(cases.compactMap(\.0.page.refresh) == [3])
    }
}
