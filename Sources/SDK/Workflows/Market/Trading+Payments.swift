package import Client
import LedgerSchema
package import Localization
import Primitives
package import Wire

/// The price of a purchase.
package struct PurchasePreview: Sendable {
    package let offer: V1.Offer
    package let quote: V1.Quotation
    /// The programme's indicative prices, with a warning if the offer is far from them.
    package let band: Phrase?
}

extension Trading {
    /// Refuses frozen or doubted energy.
    ///
    /// - Returns: nil if the offer has ended or has fewer units. The ledger then gives the reason.
    @discardableResult
    package func preview(_ purchase: ProtoBuy) async throws -> PurchasePreview? {
        guard let offer = try await client.find(.offer(LogIndex(purchase.offer))) else {
            return nil
        }
        try await client.requireUsable([offer.range])
        guard purchase.units > 0, purchase.units <= offer.units,
            let quote = try await client.find(.quote(offer: offer.entry, units: purchase.units))
        else { return nil }
        return PurchasePreview(
            offer: offer, quote: quote, band: try await client.priceBand(of: offer))
    }

    /// Checks the recipient and the balance.
    ///
    /// - Returns: the recipient.
    @discardableResult
    package func preview(_ payment: ProtoTransferUnits) async throws -> V1.Account {
        var invalid = InvalidRequest()
        let recipient = try await invalid.attempt(.recipient) {
            try await resolve(.account(AccountID(payment.to)))
        }
        let balance = try await client.get(.balance(of: account)).amount
        if payment.micro == 0 {
            invalid.problems[.amount] = Phrase("Enter a number above 0.")
        } else if payment.micro > balance.micro {
            invalid.problems[.amount] = Phrase(
                "The account has only {balance} EDM.",
                ["balance": PhraseValue.number(balance.description)])
        }
        guard let recipient, invalid.problems.isEmpty else { throw invalid }
        return recipient
    }
}
