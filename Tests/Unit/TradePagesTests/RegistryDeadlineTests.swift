import Client
import Localization
import Primitives
import Testing
import Workflows

@testable import PortalAutomation
@testable import PortalCore
@testable import PortalSamples
@testable import TradePages

@Suite struct RegistryDeadlineTests {
    private func node(_ lot: String, _ changes: TradingNode.Record = [:]) -> TradingNode {
        let programme = TradingSamples.programme.with(["attested": false, "registry": "Evident"])
        return TradingNode(lists: [
            "programmes": [programme.with(changes)], "lots": [TradingSamples.lot(lot)],
        ])
    }

    private func reminders(_ node: TradingNode, _ month: Int, _ day: Int) async throws -> [Notice] {
        let date = try #require(CivilDay(year: 2026, month: month, day: day))
        return try await Reminders.registryDeadlines(
            of: [AccountID(4)], at: Timestamp(date.start.rawValue + 86_399), node.trading.client)
    }

    @Test func `a holder is reminded a month and a week before each deadline`() async throws {
        var (sources, daysLeft): (Set<String>, [UInt64]) = ([], [])
        let days = [(4, 30), (5, 1), (5, 23), (5, 24), (5, 31), (6, 1), (8, 31), (9, 30), (10, 1)]
        for (month, day) in days {
            let notices = try await reminders(node("DREC101-2025-1..1000"), month, day)
            daysLeft += notices.filter { sources.insert($0.source).inserted }.map(\.amount)
        }
        #expect(daysLeft == [30, 7, 30, 0])
    }

    @Test func `no reminder without a MWh that Evident could issue`() async throws {
        for node in [
            node("DREC101-2025-1..999"), node("DREC101-2026-1..1000"),
            node("DREC101-2025-1..1000", ["registry": "GATS"]),
            node("DREC101-2025-1..1000", ["country": "UGA"]),
        ] {
            #expect(try await reminders(node, 5, 30).isEmpty)
        }
    }

    @Test func `the page shows the deadline that has not passed`() async throws {
        let model = try await node("DREC101-2025-1..1000").load("", RegistryCertificatesModel.init)
        try expectPage(has: ["2025 until 30 Sep 2026"], lacks: ["31 May"]) {
            RegistryCertificatesView(model: model, mayTrade: true).page
        }
    }
}
