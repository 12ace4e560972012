import Client
import Ledger
import LedgerSchema
import Localization
import Primitives

extension Business {
    /// Nil if there is no such sale, which the delivery itself reports.
    func consequences(ofDelivering input: inout RequestReader) async throws -> Phrase? {
        let number: LogIndex = try input.subject(.sale)
        let sales: [V1.Sale] = try await client.first(.threads([number]))?.sales ?? []
        guard let sale = sales.first(where: { $0.entry == number }) ?? sales.first else {
            return nil
        }
        let names: AccountNames = try await client.names(of: [sale.buyer])
        let delivery = Phrase(
            "You deliver {amount} kWh to {name} ({id}).",
            [
                "amount": sale.kilowattHours, "name": PhraseValue.user(names[sale.buyer]),
                "id": sale.buyer.description,
            ])
        guard let deal = try await readableDeal(number) else { return delivery }
        let sums: [Phrase] = deal.validInvoices.map {
            $0.creditNotes.isEmpty
                ? Phrase("The invoice is for {sum}.", ["sum": $0.total])
                : Phrase("After credit notes, the invoice is for {sum}.", ["sum": $0.creditable])
        }
        let open: Money = deal.account.receivable(afterDeliveryOf: sale)
        let reported: Money = .init(deal.account.receivable.minor - open.minor, open.currency)
        let booking = Phrase(
            "This records {amount} as received, since the buyer says it has paid.",
            ["amount": reported])
        return Phrase(
            sentences: [delivery] + sums + (reported.minor > 0 ? [booking] : [])
                + Self.sentences(aboutOpen: open))
    }

    /// A delivery needs no documents, so unreadable ones must not prevent it.
    func readableDeal(_ number: LogIndex) async throws -> Deal? {
        do {
            return try await deal(number)
        } catch is UnreadableDocument {
            return nil
        }
    }

    /// The books take the delivery for a payment while all of the seller's messages are from an
    /// earlier release. One message from this release prevents that.
    func keepInvoiceOpen(in number: LogIndex) async throws {
        guard let deal = try await readableDeal(number), !deal.account.statesPayments,
            deal.thread.documents.contains(where: { $0.header.author == account })
        else { return }
        // A delivery that will be refused must not leave the message behind.
        if let doubt = try await doubt(about: deal, refusing: [.frozen, .doubted]) {
            throw ClientFailure.refused(doubt)
        }
        var noFields: RequestReader = .init { _ in nil }
        let message: AnyAction = try await upload(.unpaidDelivery, in: deal, &noFields)
        try await Signer.repeatable { try await submit(message) }
    }

    /// The delivery is done, so a failed look-up only shortens the message.
    func deliveryResult(of number: LogIndex) async -> Phrase {
        let delivered = Phrase("The certificates are delivered.")
        guard let deal = try? await deal(number) else { return delivered }
        return Phrase(sentences: [delivered] + Self.sentences(aboutOpen: deal.account.receivable))
    }

    private static func sentences(aboutOpen amount: Money) -> [Phrase] {
        guard amount.minor > 0 else { return [] }
        return [Phrase("{amount} stays open until its payment is recorded.", ["amount": amount])]
    }

    /// The seller's books wait for its own receipt, since the buyer has the certificates already.
    func reportPayment(in deal: Deal, _ input: inout RequestReader) async throws -> Outcome {
        guard !deal.isReportedPaid else {
            throw ClientFailure.refused(Phrase("You have already reported this payment."))
        }
        return Outcome(
            number: try await submit(upload(.paid, in: deal, &input)),
            message: Phrase("Marked as paid. The seller records the money when it has arrived."))
    }
}
