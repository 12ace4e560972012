import Client
import Ledger
import Localization
import Primitives
import Wire

/// A page of an account's transactions, newest first, with the names of those who signed them.
struct ActivityModel {
    /// The signer of a transaction.
    enum Actor: Equatable {
        case holder(KeyHolder)
        case account(AccountID)
        case keyFile
        case recoverySheet
    }

    static let path = "/my/activity"
    private static let pageSize = 50
    /// Transactions that the overview searches for news, and that it shows.
    private static let (recentSearched, recentShown) = (20, 5)

    let account: AccountID
    var entries: [V1.Transaction]
    var names = AccountNames()
    var holders: [PublicKey: KeyHolder] = [:]
    /// The accounts of signers that have no holder.
    var keyAccounts: [PublicKey: AccountID] = [:]
    var filter: ActionName?
    var links = PageLinks()
    /// Whether others made all these transactions since the user's last visit.
    var isNews = false
    /// Whether the account has only a few transactions in all.
    var isNewAccount = false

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
            filter: filter, links: PageLinks(path, query, keeping: ["action"], next: page.next))
        let unknown = page.items.filter { model.actor(of: $0) == nil }.compactMap {
            $0.signers.first?.publicKey
        }
        model.keyAccounts = try await client.keys(Array(Set(unknown))).mapValues(\.account)
        try await model.loadNames(client)
        return model
    }

    /// The transactions of others since the user's last visit, or else the latest ones.
    static func recent(_ visitor: Visitor, _ store: PortalStore, _ client: NodeClient) async throws
        -> ActivityModel
    {
        let page = try await client.page(
            .transactions(account: visitor.account), limit: recentSearched)
        let key = visitor.key.publicKey
        let own = try await [key] + store.uploadKeys(of: [key]).values
        let news = page.items.filter { entry in
            entry.time > visitor.since && !entry.signers.contains { own.contains($0.publicKey) }
        }
        var model = ActivityModel(
            account: visitor.account,
            entries: Array((news.isEmpty ? page.items : news).prefix(recentShown)),
            holders: try await store.keyHolders(in: visitor.account), isNews: !news.isEmpty,
            isNewAccount: page.items.count < recentShown)
        try await model.loadNames(client)
        return model
    }

    private mutating func loadNames(_ client: NodeClient) async throws {
        names = try await client.names(
            of: entries.flatMap(EntrySentence.accounts) + keyAccounts.values)
    }
}
