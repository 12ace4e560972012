package import Client
import Ledger
import Localization
package import PortalCore
package import Primitives
import Wire

/// Creates and ends standing orders. ``RunOrders`` carries them out.
package struct Orders: Sendable {
    private let context: PortalContext

    package init(_ context: PortalContext) { self.context = context }

    /// Stores an order with a new key.
    ///
    /// - Parameter request: a repetition of it adds no second order.
    /// - Returns: whether the ledger has yet to confirm the key.
    package func add(
        _ terms: OrderTerms, for account: AccountID, by signer: Signer, as request: OperationRequest
    ) async throws -> Bool {
        let transaction: String? = try await context.keys.issue(
            terms.productLine == nil ? .trading : .attesting, at: StandingOrder.place, by: signer,
            as: request
        ) { key in
            // A delegate's order has a key of the delegate, but belongs to the client.
            try await context.store.add(
                terms, PersonKey(publicKey: key.publicKey, account: account, seed: key.seed),
                next: terms.productLine == nil
                    ? terms.frequency.time(after: context.clock.seconds)
                    : Timestamp.maximum.rawValue)
        }
        return transaction != nil
    }

    /// - Parameter signer: signs for the user's own account.
    /// - Throws: a refusal if a delegate tries to end an order that another account created.
    package func end(_ order: StandingOrder, by signer: Signer) async throws {
        let creator: AccountID? = try await context.client.validKey(order.publicKey)?.account
        if creator == signer.account {
            try await context.keys.revoke(order.publicKey, by: signer)
        } else if let creator, order.account != signer.account {
            let name: String = try await context.client.names(of: [creator])[creator]
            throw ClientFailure.refused(
                Phrase(
                    "{name} created this order and can end it.", ["name": PhraseValue.user(name)]))
        } else if let creator {
            // The order ends here even if the ledger cannot take the entry.
            try? await dateEnd(of: order, delegate: creator)
        }
        // A delegate's key stays on the ledger, but is useless without its seed.
        try await context.store.forget(order.publicKey)
    }

    /// A client cannot remove its delegate's key. An empty change tells a restored portal instead.
    private func dateEnd(of order: StandingOrder, delegate: AccountID) async throws {
        let place: Seal.Place = StandingOrder.place(order.publicKey)
        guard let key = try await context.keys.open(order.seed, at: place) else { return }
        _ = try await context.signer(delegate, key).run(
            OperationRequest("end-order"), channel: .web
        ) {
            $0.add(.changeKeys(ProtoChangeKeys()))
        }
    }
}
