import Catalogue
import Client
import Foundation
import Ledger
import Markup
import Primitives
import Wire

/// What an account has, and what it can do next.
struct TodayPage: VisitorPage {
    let routes: PortalRoutes
    let visitor: Visitor

    /// The account's other D-RECs: at a state's registry, for sale, frozen or doubted.
    func bound(_ holdings: Holdings) async throws -> HTML {
        var numbers = HTML.empty
        var faults = holdings.withheld
        for (kind, page, words) in [
            (.official, "/my/official", "official, or asked for"),
            (.offered, "/my/market", "offered for sale"),
        ] as [(HoldingKind, String, HTML)] {
            let parts = try await routes.client.parts(of: visitor.account, kind)
            faults += parts.faults
            numbers += TodayPage.tile(parts.kilowattHours - parts.faults.kilowattHours, page, words)
        }
        for (verdict, count) in faults.amounts {
            numbers += TodayPage.tile(
                count, "/lots?owner=\(visitor.account)", "\(verdict.rawValue), and cannot be used")
        }
        return numbers
    }

    private static func tile(_ kilowattHours: UInt64, _ page: String, _ words: HTML) -> HTML {
        guard kilowattHours > 0 else { return .empty }
        return HTML.number("\(grouped: kilowattHours) <small>kWh</small>", HTML.link(page, words))
    }
}
