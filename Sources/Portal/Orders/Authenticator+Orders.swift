import Client
import Foundation
import Ledger
import Localization
import Primitives
import SwiftProtobuf
import Wire

extension Authenticator {
    /// Stores an order with a new trading key.
    ///
    /// - Returns: whether the ledger has yet to confirm the key.
    func makeOrder(_ terms: OrderTerms, for account: AccountID, by signer: Signer)
        async throws -> Bool
    {
        let key = try KeyFile.random()
        let stored = PersonKey(
            publicKey: key.publicKey, account: account,
            seed: Seal.encrypt(key.seed, nodeKey, at: StandingOrder.place(key.publicKey)))
        try await store.add(
            terms, stored, next: terms.frequency.time(after: SystemClock.seconds))
        return try await grantKept(key, .trading, by: signer) != nil
    }

    /// - Parameter signer: signs for the user's own account.
    /// - Throws: a refusal if a delegate tries to end an order that another account created.
    func endOrder(_ order: StandingOrder, by signer: Signer) async throws {
        let creator = try await client.validKey(order.publicKey)?.account
        if creator == signer.account {
            _ = try await signer.submit(
                .changeKeys(.with { $0.remove = [Data(order.publicKey.bytes)] }), channel: .web)
        } else if let creator, order.account != signer.account {
            let name = try await client.names(of: [creator])[creator]
            throw ClientFailure.refused(
                Phrase(
                    "{name} created this order and can end it.", ["name": PhraseValue.user(name)]))
        }
        // A delegate's key stays on the ledger, but is useless without its seed.
        try await store.forget(order.publicKey)
    }
}
