import Client
import FormData
import PortalCore
import PortalKit
import Primitives
import Wire

/// The initiative's view: accounts that need its approval, and the countries' yields.
struct NetworkModel {
    private static let pageSize = 25

    /// The status of the listed accounts: pending or suspended.
    var status = ProtoAccountStatus.pending
    var accounts: PagedList<V1.Account>
    let sponsors: AccountNames
    var yields: PagedList<V1.Yield>

    static func load(_ query: FormValues, country: CountryCode?, _ client: NodeClient) async throws
        -> NetworkModel
    {
        let status: ProtoAccountStatus =
            query["status"] == ProtoAccountStatus.suspended.urlText ? .suspended : .pending
        let location = ListLocation(
            path: .network, values: query, filters: ["status", "in"], pageSize: pageSize)
        let accounts = try await location.page(of: .accounts(status: status), client)
        return NetworkModel(
            status: status, accounts: accounts,
            sponsors: try await client.names(of: accounts.items.compactMap(\.sponsor)),
            yields: try await location.page(of: .yields(country: country), client, cursor: "yields")
        )
    }
}
