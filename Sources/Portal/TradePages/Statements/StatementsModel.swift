import Client
import FormData
import LedgerSchema
import PortalCore
import PortalKit
import Primitives
import Workflows

/// One page of an account's redemptions, and their exact total.
struct StatementsModel: Sendable {
    let redemptions: PagedList<V1.Redemption>
    let totals: AccountTotals

    init(_ trading: Trading, _ values: FormValues) async throws {
        let location = ListLocation(
            path: .statements, values: values, filters: ["beneficiary", "vintage"])
        redemptions = try await location.page(
            of: .redemptions(
                account: trading.account, beneficiary: values.filled("beneficiary"),
                vintage: location.year("vintage")),
            trading.client)
        totals = try await trading.client.totals(TotalsQuery(trading.account))
    }
}
