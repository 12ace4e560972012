import Client
import FormData
import LedgerSchema
import PortalCore
import PortalImports
import PortalKit
import Primitives
import Wire

/// A page of reviews: all accounts' for a reviewer, otherwise the account's own.
struct ReviewListModel {
    private static let pageSize = 20

    var isReviewer: Bool
    var owner = OwnerFilter()
    var status: ProtoReviewStatus?
    var reviews: PagedList<V1.Review>
    var summaries: [LogIndex: V1.ReadSummary]
    let names: AccountNames
    /// Only of the account's own devices, since names are private.
    var deviceNames: [DeviceID: String] = [:]

    static func load(
        _ query: FormValues, _ visitor: Visitor, _ context: PortalContext,
        _ summaries: ReadSummaries
    ) async throws
        -> ReviewListModel
    {
        let client = context.client
        let owner =
            visitor.isReviewer
            ? try await OwnerFilter.load(query, client) : OwnerFilter(account: visitor.account)
        let status =
            visitor.isReviewer && query["status"].isEmpty
            ? .held : ProtoReviewStatus(word: query["status"])
        let location = ListLocation(
            path: .reviews, values: query, filters: ["status", OwnerFilter.name],
            pageSize: pageSize,
            sortingRequests: 3)
        let page = try await location.page(
            of: .reviews(account: owner.account, status: status), client)
        let found = try await summaries.of(page.items.map(\.entry))
        let own = page.items.filter { $0.account == visitor.account }.compactMap {
            found[$0.entry]?.firstDevice
        }
        return ReviewListModel(
            isReviewer: visitor.isReviewer, owner: owner, status: status, reviews: page,
            summaries: found,
            names: try await client.names(of: page.items.map(\.account)),
            deviceNames: try await context.names(of: own, ownedBy: visitor.account))
    }
}
