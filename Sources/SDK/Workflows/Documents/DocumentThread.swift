package import Client
import Ledger
import LedgerSchema
import Localization
package import Primitives
import Wire

/// The documents of a thread, oldest first, and its sales.
package struct DocumentThread: Sendable {
    package let first: OpenedDocument
    package private(set) var documents: [OpenedDocument]
    package private(set) var sales: [V1.Sale]
    /// Whether the initiative delivered the sale.
    /// ``Client/NodeClient/markingImposedDeliveries(in:)`` sets it.
    var isDeliveryImposed: Bool = false

    package init?(_ documents: [OpenedDocument], sales: [V1.Sale] = []) {
        guard let first = documents.first else { return nil }
        (self.first, self.documents, self.sales) = (first, documents, sales)
    }

    package var number: LogIndex { first.header.number }
    package var parties: [AccountID] { [first.header.author] + first.header.readers }
    /// False while a member that holds some of it cannot be reached.
    package var isComplete: Bool { !documents.contains { $0.status == .unavailable } }

    /// The thread once a plan's steps have applied.
    func after(_ plan: Plan) -> DocumentThread {
        var next: DocumentThread = self
        next.documents += plan.documents(joining: number)
        next.sales = sales.map(plan.settling)
        return next
    }
}

extension V1.Thread {
    /// The first and the last document, and for a party to a sale its requests and the seller's
    /// messages.
    func essentials(for account: AccountID) -> [V1.DocumentHeader] {
        guard let first = documents.first else { return [] }
        let seller: AccountID? = sales.first?.seller ?? first.readers.first
        let isParty: Bool = first.kind == .request && [first.author, seller].contains(account)
        let needed: [LogIndex?] = [
            first.number, documents.last?.number, documents.last { $0.kind == .request }?.number,
            sales.first?.request,
        ]
        return documents.filter { needed.contains($0.number) || isParty && $0.author == seller }
    }
}
