import Client
import FormData
import LedgerSchema
import PortalCore
import PortalKit
import Primitives

/// A page of the submissions that concern an account.
struct AttestationListModel {
    /// The values of the parameter `show`.
    enum Selection: String {
        /// Others' submissions that lack the account's attestation.
        case pending, frozen
        case attested
        /// The account's own submissions, for accounts that do not attest.
        case own

        func list(for account: AccountID, owner: AccountID?) -> ListResource<V1.Verification> {
            switch self {
            case .pending: .verifications(account: owner, status: .open)
            case .frozen: .verifications(account: owner, status: .frozen)
            case .attested: .verifications(account: owner, attestor: account)
            case .own: .verifications(account: account)
            }
        }

        /// The part of the condition for which the node has no filter.
        func includes(_ record: V1.Verification, for account: AccountID) -> Bool {
            switch self {
            case .pending, .frozen:
                record.account != account && !record.standingAttestors.contains(account)
            case .attested: record.standingAttestors.contains(account)
            case .own: true
            }
        }
    }

    private static let pageSize = 20

    let account: AccountID
    var selection: Selection
    var owner = OwnerFilter()
    var submissions: [Submission]
    /// Whether frozen submissions may need the account's attestation too.
    var hasFrozen = false
    var list = PagedList<V1.Verification>()

    static func load(
        _ query: FormValues, for account: AccountID, isAttestor: Bool, _ client: NodeClient,
        _ summaries: ReadSummaries
    ) async throws -> AttestationListModel {
        let selection = isAttestor ? Selection(rawValue: query["show"]) ?? .pending : .own
        let owner = try await OwnerFilter.load(query, client)
        let location = ListLocation(
            path: .attestations, values: query, filters: ["show", OwnerFilter.name],
            pageSize: pageSize, sortingRequests: 2)
        let source = selection.list(for: account, owner: owner.account)
        let isIncluded = { selection.includes($0, for: account) }
        var list =
            location.sorting().order == nil
            ? try await newest(of: source, location, client, where: isIncluded)
            : try await location.page(of: source, client, where: isIncluded)
        list.exportsMore = [.pending, .frozen].contains(selection)
        var model = AttestationListModel(
            account: account, selection: selection, owner: owner,
            submissions: try await Submission.load(list.items, client, summaries), list: list)
        if selection == .pending {
            let frozen = try await client.page(
                Selection.frozen.list(for: account, owner: owner.account))
            model.hasFrozen =
                frozen.next != nil
                || frozen.items.contains { Selection.frozen.includes($0, for: account) }
        }
        return model
    }

    /// Several of these pages share one large page of the node, so that filtering rarely empties
    /// them. Positions are entries, which stay valid while the user attests.
    private static func newest(
        of source: ListResource<V1.Verification>, _ location: ListLocation, _ client: NodeClient,
        where isIncluded: (V1.Verification) -> Bool
    ) async throws -> PagedList<V1.Verification> {
        let query = location.values
        let sorting = location.sorting()
        let cursor = query.filled("cursor")
        let before = UInt64(decimal: query["before"])
        let page = try await client.page(source, after: cursor)
        let matches = page.items.filter { $0.entry.rawValue < before ?? .max && isIncluded($0) }
        var list = PagedList(
            items: Array(matches.prefix(pageSize)), export: source.spreadsheet.path,
            sorting: sorting)
        if cursor != nil || before != nil { list.links.first = sorting.url(nil) }
        if matches.count > pageSize || page.next != nil {
            let position = [
                ("cursor", matches.count > pageSize ? cursor : page.next),
                ("before", list.items.last?.entry.urlText),
            ]
            list.links.next = location.path.with(sorting.filters + position).text
        }
        return list
    }
}
