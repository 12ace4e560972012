package import Client
import FormData
import Ledger
import Localization
package import PortalCore
import PortalKit
import Primitives
import Wire

/// A page of an account's transactions, newest first, with the names of those who signed them.
package struct ActivityModel {
    /// The signer of a transaction.
    enum Actor: Equatable {
        case holder(KeyHolder)
        case account(AccountID)
        case keyFile
        case recoverySheet
    }

    private static let pageSize = 50
    private static let recentShown: Int = 5

    let account: AccountID
    var entries: [V1.Transaction]
    var names = AccountNames()
    var holders: [PublicKey: KeyHolder] = [:]
    /// The accounts of signers that have no holder.
    var keyAccounts: [PublicKey: AccountID] = [:]
    var filter: ActionName?
    var links = PageLinks()
    /// Whether the account has only a few transactions in all.
    package var isNewAccount = false

    /// Nil if the signer's key was not looked up.
    func actor(of entry: V1.Transaction) -> Actor? {
        if case .takeOver = entry.action { return .recoverySheet }
        // Further signers are keys that the transaction adds.
        guard let key = entry.signers.first?.publicKey else { return nil }
        if let holder = holders[key] { return .holder(holder) }
        guard entry.account == account else { return .account(entry.account) }
        return keyAccounts[key].map { $0 == account ? .keyFile : .account($0) }
    }

    static func load(
        _ query: FormValues, of account: AccountID, _ store: PortalStore, _ client: NodeClient
    ) async throws -> ActivityModel {
        let filter = ActionName.allCases.first { $0.urlText == query["action"] }
        let page = try await client.page(
            .transactions(account: account, action: filter), after: query.filled("cursor"),
            limit: pageSize)
        var model = ActivityModel(
            account: account, entries: page.items, holders: try await store.keyHolders(in: account),
            filter: filter, links: PageLinks(.activity, query, keeping: ["action"], next: page.next)
        )
        let unknown = page.items.filter { model.actor(of: $0) == nil }.compactMap {
            $0.signers.first?.publicKey
        }
        model.keyAccounts = try await client.keys(Array(Set(unknown))).mapValues(\.account)
        try await model.loadNames(client)
        return model
    }

    /// The latest transactions, for the overview.
    package static func recent(_ visitor: Visitor, _ store: PortalStore, _ client: NodeClient)
        async throws
        -> ActivityModel
    {
        let page = try await client.page(
            .transactions(account: visitor.account), limit: recentShown)
        var model = ActivityModel(
            account: visitor.account, entries: page.items,
            holders: try await store.keyHolders(in: visitor.account),
            isNewAccount: page.items.count < recentShown)
        try await model.loadNames(client)
        return model
    }

    private mutating func loadNames(_ client: NodeClient) async throws {
        names = try await client.names(
            of: entries.flatMap(EntrySentence.accounts) + keyAccounts.values)
    }
}
