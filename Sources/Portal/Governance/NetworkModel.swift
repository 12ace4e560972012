import Client
import Primitives
import Wire

/// The initiative's view: accounts that need its approval, and the countries' yields.
struct NetworkModel {
    static let path = "/my/network"
    private static let pageSize = 25

    /// The status of the listed accounts: pending or suspended.
    var status = ProtoAccountStatus.pending
    var accounts: [V1.Account]
    var accountLinks = PageLinks()
    let sponsors: AccountNames
    /// The filter of the yields.
    var country: CountryCode?
    var yields: [V1.Yield]
    var yieldLinks = PageLinks()

    static func load(_ query: FormValues, country: CountryCode?, _ client: NodeClient) async throws
        -> NetworkModel
    {
        let status: ProtoAccountStatus =
            query["status"] == ProtoAccountStatus.suspended.urlText ? .suspended : .pending
        let accounts = try await client.page(
            .accounts(status: status), after: query.filled("cursor"), limit: pageSize)
        let yields = try await client.page(
            .yields(country: country), after: query.filled("yields"), limit: pageSize)
        return NetworkModel(
            status: status, accounts: accounts.items,
            accountLinks: PageLinks(path, query, keeping: ["status"], next: accounts.next),
            sponsors: try await client.names(of: accounts.items.compactMap(\.sponsor)),
            country: country, yields: yields.items,
            yieldLinks: PageLinks(
                path, query, keeping: ["in"], parameter: "yields", next: yields.next))
    }
}
