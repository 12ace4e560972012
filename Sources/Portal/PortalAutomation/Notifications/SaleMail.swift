import Client
import Ledger
import LedgerSchema
import Localization
import PortalCore
import Primitives
import Workflows

/// The words of a mail about a sale. Unlike its notice, it names amounts of money.
struct SaleMail {
    let headline: Phrase
    let details: [Phrase]
    /// Whether it would only repeat or contradict the seller's receipt.
    let isObsolete: Bool

    /// Nil if the notice is about no step of this sale.
    init?(_ notice: Notice, about deal: Deal) {
        let isReminder: Bool = notice.kind == .paymentDue || notice.kind == .paymentOverdue
        let event: SaleEvent? = deal.events.first { $0.causes(notice) }
        let isReceipt: Bool = notice.kind == .salePaid && notice.party == deal.seller
        guard event != nil || isReminder || isReceipt else { return nil }
        let news: Phrase =
            event?.title(by: notice.name?.description ?? "")
            ?? notice.kind.sentence(amount: notice.amount)
        headline = Phrase(
            "Sale {number}: {news}", ["number": deal.thread.number.urlText, "news": news])
        guard deal.thread.isComplete else {
            // Sums of only some documents would be wrong, so the ledger's facts have to do.
            details = Self.ledgerFacts(of: deal)
            isObsolete = isReceipt
            return
        }
        details = (event?.details ?? []) + [deal.outlook].compactMap(\.self)
        let isSettled: Bool =
            !deal.validInvoices.isEmpty
            && deal.account.payable.allSatisfy { invoice in
                invoice.due > deal.sale?.payBy ?? invoice.due
            }
        isObsolete = isReceipt || isReminder && isSettled
    }

    private static func ledgerFacts(of deal: Deal) -> [Phrase] {
        guard let sale = deal.sale, deal.stage == .unpaid else { return [] }
        return [
            Phrase(
                "The payment for {amount} kWh is due by {day}.",
                ["amount": sale.kilowattHours, "day": CivilDay(sale.payBy)])
        ]
    }

    /// Nil for a notice about anything else.
    static func load(_ notice: Notice, _ client: NodeClient, _ node: HostNode) async throws
        -> SaleMail?
    {
        guard let number = notice.sale, let thread = try await client.first(.threads([number]))
        else { return nil }
        let network: Digest = try await client.get(.status).network.hash
        var documents: [OpenedDocument] = []
        for header in thread.documents {
            let isReader: Bool = ([header.author] + header.readers).contains(
                notice.client ?? notice.account)
            let contents: Document? = isReader ? try await node.heldDocument(header.number) : nil
            documents.append(OpenedDocument(header, contents?.profile.json, network: network))
        }
        return DocumentThread(documents, sales: thread.sales)
            .flatMap { Deal($0, at: notice.time) }.flatMap { SaleMail(notice, about: $0) }
    }
}

extension Notice {
    /// The number of a document or an escrow of the sale that it is about.
    fileprivate var sale: LogIndex? {
        switch kind {
        case .requestReceived, .saleMessage, .saleOpened, .salePaid, .saleDelivered, .saleCancelled,
            .paymentDue, .paymentOverdue:
            page?.text.split(separator: "/").last.flatMap { LogIndex(argument: String($0)) }
        default: nil
        }
    }
}

extension SaleEvent {
    fileprivate func causes(_ notice: Notice) -> Bool {
        switch kind {
        case .escrowed: notice.kind == .saleOpened
        case .reportedPayment: notice.kind == .salePaid && notice.party == actor
        case .delivered: notice.kind == .saleDelivered
        case .cancelled: notice.kind == .saleCancelled
        default: document?.header.number == notice.entry
        }
    }
}
