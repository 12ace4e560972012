package import Primitives

/// An account that another one registered or may act for, with its totals.
package struct ClientRecord: Sendable {
    /// Large, so that one request serves a page that sorts clients by their figures.
    package static let pageSize = 1_000

    package let account: AccountRecord
    /// The roles that it has delegated; 0 if it works alone.
    package let roles: UInt32
    package let totals: AccountTotals

    package init(account: AccountRecord, roles: UInt32, totals: AccountTotals) {
        self.account = account
        self.roles = roles
        self.totals = totals
    }

    package static let pageFields = Fields<ListPage<ClientRecord, AccountID>>("ClientPage") {
        Field("items", "Clients", .list(.record(fields))) { $0.items }
        Field("next", "Next", .accountOrNone, about: "The `cursor` of the next page.") {
            $0.next?.rawValue ?? 0
        }
    }

    private static let fields = Fields<ClientRecord>("ClientAccount") {
        Field("account", "Account", .record(AccountRecord.fields)) { $0.account }
        Field("roles", "Roles", .roles, about: "Empty if it has delegated none.") { $0.roles }
        Field("totals", "Totals", .record(AccountTotals.fields)) { $0.totals }
    }
}
