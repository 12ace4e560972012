import LedgerSchema
import Localization
import Markup
import Primitives
import Testing
import Wire
import Workflows

@testable import AccountPages
@testable import Client
@testable import FormData
@testable import PortalKit
@testable import PortalSamples

@Suite("The initiative's page")
struct NetworkPageTests {
    private typealias Sample = AccessSamples

    @Test func `accounts and yields have names, and only a pending yield can be cancelled`() throws
    {
        let kenya = try #require(CountryCode("KEN"))
        let account = V1.Account(
            id: AccountID(9), channel: .web, country: kenya, delegates: [], keys: [],
            kind: .auditor, legalName: "New Audit", profileRoot: nil, registeredByEntry: nil,
            sponsor: Sample.other, status: .pending, takeoverKey: nil)
        let yields = [GovernanceStatus.past, .inForce, .pending].map {
            V1.Yield(
                country: kenya, effective: Sample.june(1), kilowattHoursPerKilowattPeak: 1_650,
                monthFactorsPPM: [], source: "Atlas", status: $0)
        }
        let model = NetworkModel(
            accounts: PagedList(items: [account], links: PageLinks(next: "/more")),
            sponsors: Sample.names,
            yields: PagedList(items: yields))
        try expectPage(has: [
            "New Audit A9 Auditor Kenya شمس Solar Approve Next",
            "Kenya 1,650 Atlas 1 Jun 2026 In force Kenya", "Pending Cancel",
        ]) { NetworkView(model: model).page }
        try expectPage(has: ["New Audit (A9) can do nothing"]) {
            try Sample.page(
                NetworkView.confirmSuspension(of: account, FormValues(), hasSharedControl: false))
        }
    }

    @Test func `a yield is read in the user's language, and confirmed`() throws {
        let values = FormValues(
            encoded: "country=KEN&yield=1,650&source=Atlas&effective=2026-06-05")
        var problems: [String: String] = [:]
        let parsed = YieldForm.request(values, &problems)
        let request = try #require(parsed)
        try expectPage(has: [
            "Kenya: the yield becomes 1,650 kWh", "default of 2,000 kWh", "on 5 Jun 2026",
        ]) {
            try Sample.page(NetworkView.confirm(request, replacing: .networkDefault(2_000), values))
        }
        let french = try #require(Language(code: "fr"))
        let unclear = Language.$current.withValue(french) { YieldForm.request(values, &problems) }
        #expect(unclear == nil && Array(problems.keys) == ["yield"])
    }
}
