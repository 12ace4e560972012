package import Client
package import Primitives

/// Checks an account's requests against the ledger and prepares their transactions.
///
/// A preview changes nothing. Its caller shows it, and submits its action with a `Signer`.
/// Previews throw ``InvalidRequest`` for problems that the user can correct in a field.
package struct Trading: Sendable {
    package let account: AccountID
    package let client: NodeClient
    /// Set while an operation is planned.
    var chooser: Chooser?
    /// The lots that an amount is taken from, if the caller has read them.
    var stock: [DRECRange]?

    package init(_ account: AccountID, _ client: NodeClient) {
        self.account = account
        self.client = client
    }

    /// For one plan of a move, which it starts: make it before reading the holdings.
    init(_ signer: Signer, _ chooser: Chooser, for plan: Plan) {
        self.init(signer.account, signer.client)
        self.chooser = chooser
        chooser.begin(plan)
    }

    package var now: Timestamp { client.clock.now }
}
