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
        let sums: [Phrase] = try await readableInvoices(of: number).map {
            $0.creditNotes.isEmpty
                ? Phrase("The invoice is for {sum}.", ["sum": $0.total])
                : Phrase("After credit notes, the invoice is for {sum}.", ["sum": $0.creditable])
        }
        return Phrase(sentences: [delivery] + sums)
    }

    /// A delivery needs no documents, so unreadable ones must not prevent it.
    private func readableInvoices(of number: LogIndex) async throws -> [Invoice] {
        do {
            return try await deal(number).validInvoices
        } catch is UnreadableDocument {
            return []
        }
    }
}
