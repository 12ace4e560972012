import Client
import Markup
import Primitives
import Testing

@testable import PortalKit
@testable import PortalSamples
@testable import TradePages

@Suite struct SortedListTests {
    /// Lots of 1 to `count` kWh, in an order that is not that of their sizes.
    private func node(lots count: Int) -> TradingNode {
        let lots = (0..<count).map { index in
            let first = index * 1_000 + 1
            return TradingSamples.lot("DREC101-2025-\(first)..\(first + index * 7 % count)")
        }
        return TradingNode(lists: ["lots": lots])
    }

    @Test(arguments: ["amount", "-amount"])
    func `a sorted list has every row once, in order, across its pages`(order: String) async throws
    {
        let node = node(lots: 201)
        var (url, sizes): (String?, [UInt64]) = ("?vintage=2025&sort=\(order)", [])
        while url != nil, sizes.count <= 201 {
            let lots = try await node.load(url, CertificatesModel.init).lots
            sizes += lots.items.map(\.kilowattHours)
            url = lots.links.next
            #expect(url?.contains("vintage=2025") != false)
        }
        #expect(sizes == (order == "amount" ? Array(1...201) : (1...201).reversed()))
    }

    @Test func `a heading reverses its order, and a filter preserves it`() async throws {
        let model = try await node(lots: 3).load("?sort=-amount", CertificatesModel.init)
        let markup = CertificatesView(model: model, mayTrade: false).page.markup
        #expect(markup.contains(#"aria-sort="descending"><a href="/my/certificates?sort=amount">"#))
        #expect(markup.contains(#"name="sort" value="-amount""#))
    }

    @Test func `a list that is too long to sort says so and shows no part of it`() async throws {
        let longest = try await node(lots: 800).load("?sort=-amount", CertificatesModel.init)
        #expect(longest.lots.items.first?.kilowattHours == 800)
        let model = try await node(lots: 801).load("?sort=-amount", CertificatesModel.init)
        try expectPage(has: ["Only lists of up to 800 rows can be sorted"], lacks: ["DREC101"]) {
            CertificatesView(model: model, mayTrade: false).page
        }
    }

    @Test(arguments: ["sort=size", "sort=-", "sort=price", "sort=amount&cursor=-5"])
    func `an unknown order or position is ignored`(query: String) async throws {
        #expect(
            try await node(lots: 3).load("?" + query, CertificatesModel.init).lots.items.count == 3)
    }

    @Test func `offers by the kWh and by the MWh are compared by one unit`() async throws {
        let byKilowattHour = TradingSamples.offer(1, by: "A4").with([
            "unit": "DREC", "price": "0.09",
        ])
        let node = TradingNode(lists: [
            "offers": [byKilowattHour, TradingSamples.offer(2, by: "A4")]
        ])
        let model = try await node.load("?ownAfterSort=price", MarketModel.init)
        #expect(model.ownOffers.items.map(\.entry.rawValue) == [2, 1])
    }
}
