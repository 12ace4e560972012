import Client
import Foundation
import Ledger
import LedgerSchema
import Markup
import Primitives
import SwiftProtobuf
import Testing
import Wire
import Workflows

@testable import FormData
@testable import PortalKit
@testable import PortalSamples
@testable import TradePages

@Suite struct MarketPagesTests {
    private typealias Samples = TradingSamples

    private func offer(_ text: String) throws -> ProtoOffer {
        let range = try #require(DRECRange(text))
        return .with {
            $0.range = ProtoRange(range)
            ($0.price, $0.least, $0.until) = (85_000, 1, AccessSamples.june(30).rawValue)
        }
    }

    @Test func `own offers and readings each have their own pages`() async throws {
        let readings = (Int64(1)...51).map { entry -> TradingNode.Record in
            [
                "entry": .integer(entry), "account": "A4", "project": "P104", "readsCount": 1,
                "readsRoot": Samples.hash,
                "attestations": [["entry": 1, "account": "A5"], ["entry": 2, "account": "A6"]],
                "status": entry == 51 ? "open" : "issued", "submitted": Samples.day("2026-05-01"),
                "wattHours": 3_000,
            ]
        }
        let offers =
            (1...50).map { Samples.offer($0, by: "A4") } + [
                Samples.offer(51, by: "A4", until: "2026-01-01")
            ]
        let node = TradingNode(lists: ["offers": offers, "verifications": readings])
        let first = try await node.load("", MarketModel.init)
        for (url, has, lacks) in [
            (first.ownOffers.links.next, "Expired", "Issue certificates"),
            (first.verifications.links.next, "Issue certificates", "Expired"),
        ] {
            let model = try await node.load(url, MarketModel.init)
            try expectPage(has: [has], lacks: [lacks]) {
                MarketView(model: model, mayTrade: true).page
            }
        }
    }

    @Test func `a buyer chooses the amount first, and then confirms its price`() async throws {
        let quote: TradingNode.Record = [
            "buyerFee": "3.4", "gross": "170", "sellerFee": "3.4", "total": "173.4", "units": 2,
        ]
        let node = TradingNode(
            lists: ["offers": [Samples.offer(7)]], records: ["offers/7/quote": quote])
        let cases: [(UInt64?, has: String, lacks: String)] = [
            (nil, "Show the price", "MWh now"), (2, "Buy 2 MWh now", "Show the price"),
            (2, "Change the amount", "nearest"),
            (5, "this offer allows is 2 MWh", "Show the price"),
        ]
        for (units, has, lacks) in cases {
            let model = try await node.load { trading, _ in
                try await OfferModel(LogIndex(7), units: units, trading)
            }
            try expectPage(has: [has], lacks: [lacks]) {
                OfferView(model: model, mayTrade: true).page
            }
        }
    }

    @Test func `only a valid and affordable offer of another seller can be bought`() async throws {
        let cases: [(TradingNode.Record, total: CanonicalJSON, text: String)] = [
            ([:], "173.4", "Fee 3.4 EDM Total 173.4 EDM Buy 2 MWh now"),
            ([:], "1200.6", "You have only 1,200.5 EDM, and the smallest purchase costs 1,200.6"),
            (["seller": "A4"], "1", "Extend the offer"),
            (["standing": "frozen"], "1", "are frozen"),
            (["until": Samples.day("2026-06-14")], "1", "Expired"),
        ]
        for (changes, total, text) in cases {
            let quote: TradingNode.Record = [
                "buyerFee": "3.4", "gross": "170", "sellerFee": "3.4", "total": total, "units": 2,
            ]
            let node = TradingNode(
                lists: ["offers": [Samples.offer(7).with(changes)]],
                records: ["offers/7/quote": quote])
            let model = try await node.load { trading, _ in
                try await OfferModel(LogIndex(7), units: 2, trading)
            }
            try expectPage(
                has: [text, "85 USD per MWh"], lacks: total == "173.4" ? [] : ["MWh now"]
            ) {
                OfferView(model: model, mayTrade: true).page
            }
        }
        try expectPage(has: ["sold or withdrawn"]) { OfferView.ended }
    }

    @Test func `an offer that the ledger would refuse is not previewed`() async throws {
        let (whole, half, ordinary) = (
            "DREC104-2025-1..2000", "DREC104-2025-1..500", "DREC101-2025-1..5"
        )
        let cases: [(String, [TradingNode.Record], String)] = [
            (ordinary, [Samples.lot(ordinary)], "transfer these instead"),
            (whole, [], "have been issued"),
            (whole, [Samples.lot(whole).with(["owner": "A2"])], "Another account"),
            (whole, [Samples.lot(whole, "listed")], "already an offer"),
            (whole, [Samples.lot(whole, "redeemed")], "Redeemed or"),
            (whole, [Samples.lot(whole).with(["standing": "doubted"])], "are doubted"),
            (
                whole, [Samples.lot(whole, "registryLocked").with(["standing": "requested"])],
                "locked until"
            ),
            (half, [Samples.lot(half, "registryLocked")], "whole MWh"),
            (
                whole,
                [Samples.lot("EAC104-2025-1", "registryLocked"), Samples.lot("EAC104-2025-2")],
                "separately"
            ),
        ]
        for (range, lots, text) in cases {
            let node = TradingNode(records: lots.isEmpty ? [:] : Samples.holding(range, lots))
            let found = try await problems {
                try await node.trading.preview(offer(range), typed: range)
            }
            #expect(found[.ranges]?.contains(text) == true, "\(text)")
        }
    }

    @Test func `the terms of an offer are checked and shown`() async throws {
        let range = "DREC104-2025-1..2000"
        let trading = TradingNode(records: Samples.holding(range, [Samples.lot(range)])).trading
        var offer = try offer(range)
        let preview = try await trading.preview(offer, typed: range)
        try expectPage(has: ["2,000 kWh at 0.085 EDM per kWh, 170 EDM in all"]) {
            try AccessSamples.page(MarketReviewView(values: FormValues()).offer(offer, preview))
        }
        (offer.price, offer.least, offer.until) = (0, 2_001, AccessSamples.june(14).rawValue)
        let found = try await problems { try await trading.preview(offer, typed: range) }
        #expect(Set(found.keys) == [.price, .minimumUnits, .until])
    }

    @Test func `a payment may not exceed the balance`() async throws {
        let trading = TradingNode().trading
        var payment = ProtoTransferUnits.with { ($0.to, $0.micro) = (2, 1_200_500_000) }
        let recipient = try await trading.preview(payment)
        try expectPage(has: ["1,200.5 EDM to شمس Solar (A2)"]) {
            try AccessSamples.page(
                MarketReviewView(values: FormValues()).payment(payment, to: recipient))
        }
        payment.micro += 1
        let found = try await problems { try await trading.preview(payment) }
        #expect(found == [.amount: "The account has only 1200.5 EDM."])
    }
}
