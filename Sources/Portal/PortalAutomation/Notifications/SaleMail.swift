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
        guard let number = notice.sale else { return nil }
        let deal: Deal? = try await client.storedDeal(
            number, for: notice.client ?? notice.account, at: notice.time, from: node.heldDocument)
        return deal.flatMap { SaleMail(notice, about: $0) }
    }
}

extension NodeClient {
    /// A sale from this node's own copies of the documents that an account may read.
    func storedDeal(
        _ number: LogIndex, for reader: AccountID, at now: Timestamp,
        from heldDocument: (LogIndex) async throws -> Document?
    ) async throws -> Deal? {
        guard let thread = try await first(.threads([number])) else { return nil }
        let network: Digest = try await get(.status).network.hash
        var documents: [OpenedDocument] = []
        for header in thread.documents {
            let isReader: Bool = ([header.author] + header.readers).contains(reader)
            let contents: Document? = isReader ? try await heldDocument(header.number) : nil
            documents.append(OpenedDocument(header, contents?.profile.json, network: network))
        }
        guard let opened = DocumentThread(documents, sales: thread.sales),
            let deal = try await Deal(markingImposedDeliveries(in: [opened])[0], at: now)
        else { return nil }
        return try await holdingInvoices(of: [deal]).first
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
        case .reportedPayment where document == nil:
            notice.kind == .salePaid && notice.party == actor
        case .delivered: notice.kind == .saleDelivered
        case .cancelled: notice.kind == .saleCancelled
        default: document?.header.number == notice.entry
        }
    }
}
