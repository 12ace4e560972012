package import Client
package import Localization
package import Primitives

/// The procedures of one subject. They only read the ledger, and add their steps to a plan.
package protocol Planner: Sendable {
    var business: Business { get }
    var plan: Plan { get }
}

extension Planner {
    package var account: AccountID { business.account }
    package var client: NodeClient { business.client }
    var now: Timestamp { business.now }
}

/// What to tell the user once a plan is carried out.
package struct Summary: Sendable {
    let phrase: @Sendable ([FinalReceipt]) async throws -> Phrase

    package init(_ phrase: Phrase) { self.phrase = { _ in phrase } }

    /// - Parameter phrase: gets the receipts of all rounds.
    package init(_ phrase: @escaping @Sendable ([FinalReceipt]) async throws -> Phrase) {
        self.phrase = phrase
    }
}
