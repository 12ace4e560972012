package import Client
import Ledger
package import LedgerSchema
package import Localization
package import Primitives
import Wire

/// The purpose of a message in a sale's thread. The raw values are stored in documents.
package enum MessageType: String, Sendable {
    case note, counter, declined, accepted, invoice, credit, receipt
    /// A request for a deposit.
    case deposit
    /// Money that differs from the rest of one invoice, which a receipt would stand for.
    case payment
    case refund
    /// The buyer's report of a payment, if no escrow is open to take it.
    case paid
    /// The seller delivers without a payment, although an earlier release wrote its invoice.
    case unpaidDelivery

    /// Whether the seller's books depend on its local day.
    var isDated: Bool { ![.note, .counter, .declined, .paid].contains(self) }
}

extension OpenedDocument {
    package var type: MessageType? {
        header.kind == .message ? sale.type : nil
    }

    /// The request or the invoice that a message is about.
    package var refers: LogIndex? { sale.refers }
}

/// A sale from its request on, derived from its documents and the ledger.
package struct Deal: Described {
    /// The raw values are published in JSON and CSV.
    package enum Stage: String, CaseIterable, Sendable {
        case requested, countered, declined, withdrawn, expired
        case unpaid, paid, delivered, cancelled
        /// A forward sale whose terms the seller has accepted.
        case agreed

        package var phrase: Phrase {
            switch self {
            case .requested: Phrase("Awaiting the seller")
            case .countered: Phrase("Counter-offer")
            case .declined: Phrase("Declined")
            case .withdrawn: Phrase("Request withdrawn")
            case .expired: Phrase("Request expired")
            case .unpaid: ProtoSaleStatus.unpaid.phrase
            case .paid: ProtoSaleStatus.paid.phrase
            case .delivered: ProtoSaleStatus.delivered.phrase
            case .cancelled: ProtoSaleStatus.cancelled.phrase
            case .agreed: Phrase("Sale of future energy agreed")
            }
        }
    }

    package let thread: DocumentThread
    package let seller: AccountID
    package let sale: V1.Sale?
    /// The request that was accepted, or else the latest.
    package let request: OpenedDocument
    package let terms: SaleTerms?
    package let stage: Stage
    /// The seller's latest counter-offer or refusal of that request.
    package let answer: OpenedDocument?
    /// Only the seller's messages count in it.
    package let account: SaleAccount
    /// The documents of the open invoices that the buyer must not pay, since their bank account
    /// may not be the seller's. ``Client/NodeClient/holdingInvoices(of:)`` sets them.
    var heldInvoices: Set<LogIndex> = []

    /// Nil for a thread of another kind.
    package init?(_ thread: DocumentThread, at now: Timestamp) {
        let sale: V1.Sale? = thread.sales.first
        let requests: [OpenedDocument] = thread.documents.filter { $0.header.kind == .request }
        guard let seller = sale?.seller ?? thread.first.header.readers.first,
            let latest = requests.last
        else { return nil }
        let own: [OpenedDocument] = thread.documents.filter { $0.header.author == seller }
        let accepted: LogIndex? = sale?.request ?? own.first { $0.type == .accepted }?.refers
        let request: OpenedDocument = requests.first { $0.header.number == accepted } ?? latest
        let answer: OpenedDocument? = own.last {
            $0.refers == request.header.number && ($0.type == .counter || $0.type == .declined)
        }
        (self.thread, self.seller, self.sale) = (thread, seller, sale)
        (self.request, self.answer, terms) = (request, answer, request.sale.terms)
        // The request may be unavailable while an invoice is not.
        let priced: SaleTerms? = terms ?? own.lazy.compactMap { Invoice($0) }.first?.terms
        account = SaleAccount(
            own, sale: sale, isDeliveryImposed: thread.isDeliveryImposed,
            currency: priced?.currency ?? .dollar)
        stage =
            if let sale {
                Stage(rawValue: "\(sale.status)") ?? .cancelled
            } else if accepted == request.header.number, terms?.reservation != nil {
                .agreed
            } else if answer?.type == .declined {
                .declined
            } else if request.header.withdrawn {
                .withdrawn
            } else if (answer ?? request).header.time.rawValue + LedgerLimits.requestSeconds
                < now.rawValue
            {
                .expired
            } else {
                answer == nil ? .requested : .countered
            }
    }

    package var buyer: AccountID { thread.first.header.author }
    package var isForward: Bool { terms?.reservation != nil }
    package var isNegotiating: Bool { stage == .requested || stage == .countered }

    /// Under rules 10 an agreement can stop after withdrawing the request, so the offer
    /// outlasts that.
    package var counterOffer: SaleTerms? {
        guard stage == .countered || stage == .withdrawn, answer?.type == .counter,
            let offer = answer.flatMap({ $0.sale.terms }),
            offer.reservation == terms?.reservation
        else { return nil }
        return offer.keepingDevices(of: terms)
    }

    /// Whether a request repeats the seller's latest counter-offer before it.
    func isAgreement(_ document: OpenedDocument) -> Bool {
        let offer: OpenedDocument? = counterOffers.last {
            $0.header.number < document.header.number
        }
        guard let offered = offer.flatMap({ $0.sale.terms }) else { return false }
        return document.sale.terms?.withoutDevices == offered.withoutDevices
    }

    var counterOffers: [OpenedDocument] {
        thread.documents.filter { $0.header.author == seller && $0.type == .counter }
    }

    /// Whether the buyer has agreed to the seller's own terms.
    package var hasSellersTerms: Bool { isAgreement(request) }

    /// The last day on which the open request or counter-offer can be accepted.
    package var answerBy: CivilDay {
        CivilDay(Timestamp((answer ?? request).header.time.rawValue + LedgerLimits.requestSeconds))
    }

    /// The seller's local day.
    package func day(at time: Timestamp) -> CivilDay {
        CivilDay(time, utcOffset: account.utcOffset)
    }

    /// A dated document keeps the day that it was written with, so that it agrees with the books.
    package func day(of event: SaleEvent) -> CivilDay {
        guard let document = event.document else { return day(at: event.time) }
        return document.sale.utcOffset == nil ? day(at: document.header.time) : document.day
    }

    package var invoices: [Invoice] { account.invoices }
    package var validInvoices: [Invoice] { invoices.filter { !$0.isCancelled } }

    package var invoicedWattHours: UInt64 {
        validInvoices.flatMap(\.terms.lines).reduce(0) { $0 + $1.wattHours }
    }

    private var shownTerms: SaleTerms? { counterOffer ?? terms }

    package static let fields: Fields<Deal> = .init("OwnSaleSummary") {
        Field("number", .entry, "The sale's number: its first document's.") {
            $0.thread.number.rawValue
        }
        Field("stage", .enumeration, "`agreed` is an accepted sale of future energy.") { $0.stage }
        Field("buyer", .account) { $0.buyer.rawValue }
        Field("seller", .account) { $0.seller.rawValue }
        Field("request", .entry, "The document of the accepted request, or else the latest.") {
            $0.request.header.number.rawValue
        }
        Field("escrow", .optional(.entry), "The entry that put the D-RECs in escrow.") {
            $0.sale?.entry.rawValue
        }
        Field("counterOffer", .optional(.entry), "The document of the open counter-offer.") {
            $0.counterOffer == nil ? nil : $0.answer?.header.number.rawValue
        }
        Field("reservation", .optional(.reservation), "Of a sale of future energy.") {
            $0.terms?.reservation?.rawValue
        }
        Field("kilowattHours", .optional(.kilowattHours), "In escrow, or else offered or asked.") {
            $0.sale?.kilowattHours ?? $0.shownTerms?.kilowattHours
        }
        Field("currency", .optional(.currency)) { $0.shownTerms?.currency }
        Field("total", .optional(.money), "Before tax, in `currency`; null without a price.") {
            $0.shownTerms?.total
        }
        Field("balance", .money, "Left to pay, with tax. Below 0 it is the buyer's money.") {
            $0.account.balance
        }
        Field("irec", .flag, "Whether the sale includes I-RECs.") {
            $0.shownTerms?.hasIRECs == true
        }
        Field("complete", .flag, "False while one of its documents is unavailable.") {
            $0.thread.isComplete
        }
    }
}
