import Catalogue
import Client
import Primitives

/// A page of the submissions that concern an account, newest first.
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
    var links = PageLinks()

    /// Several of these pages share one large page of the node, so that filtering rarely empties
    /// them.
    static func load(
        _ query: FormValues, for account: AccountID, isAttestor: Bool, _ client: NodeClient,
        _ summaries: ReadSummaries
    ) async throws -> AttestationListModel {
        let selection = isAttestor ? Selection(rawValue: query["show"]) ?? .pending : .own
        let owner = try await OwnerFilter.load(query, client)
        let (cursor, before) = (query.filled("cursor"), UInt64(decimal: query["before"]))
        let page = try await client.page(
            selection.list(for: account, owner: owner.account), after: cursor)
        let matches = page.items.filter {
            $0.entry.rawValue < before ?? .max && selection.includes($0, for: account)
        }
        let shown = Array(matches.prefix(pageSize))
        var model = AttestationListModel(
            account: account, selection: selection, owner: owner,
            submissions: try await Submission.load(shown, client, summaries))
        let filters = ["show", OwnerFilter.name].map { (name: $0, value: query.filled($0)) }
        if cursor != nil || before != nil {
            model.links.first = PageURL.make(AttestationsPage.place, filters)
        }
        if matches.count > pageSize || page.next != nil {
            let position = [
                ("cursor", matches.count > pageSize ? cursor : page.next),
                ("before", shown.last?.entry.urlText),
            ]
            model.links.next = PageURL.make(AttestationsPage.place, filters + position)
        }
        if selection == .pending {
            let frozen = try await client.page(
                Selection.frozen.list(for: account, owner: owner.account))
            model.hasFrozen =
                frozen.next != nil
                || frozen.items.contains { Selection.frozen.includes($0, for: account) }
        }
        return model
    }
}
