import Client
import Ledger
import LedgerSchema
package import Localization
package import Primitives
import Wire

/// The state of a sale's money, as pages, commands and mail put it.
extension Deal {
    /// The raw values are published in JSON.
    package enum Payment: String, CaseIterable, Sendable {
        case open, partlyPaid, overdue, paid
        /// The seller holds money for future energy.
        case advance
        case refundDue
        /// An open invoice may name the bank of a former sponsor or delegate.
        case onHold

        package var phrase: Phrase {
            switch self {
            case .open: Phrase("Awaiting payment")
            case .partlyPaid: Phrase("Partly paid")
            case .overdue: Phrase("Overdue")
            case .paid: Phrase("Paid")
            case .advance: Phrase("Paid in advance")
            case .refundDue: Phrase("Refund due")
            case .onHold: Phrase("Invoice on hold")
            }
        }
    }

    /// Nil if no money is asked for or held.
    package func payment(at now: Timestamp) -> Payment? {
        if hasHeldInvoice { return .onHold }
        let open: [Invoice] = account.payable
        if open.contains(where: { $0.due < now }) { return .overdue }
        if !open.isEmpty { return open.contains(where: \.isPartlyPaid) ? .partlyPaid : .open }
        if account.surplus.minor > 0 { return isAwaitingInvoice ? .advance : .refundDue }
        return validInvoices.isEmpty ? nil : .paid
    }

    /// Whether an invoice is missing or open. One that is credited in full has paid for nothing.
    var isUnsettled: Bool { validInvoices.isEmpty || !account.payable.isEmpty }

    /// Whether only the buyer's word says that the money is on its way.
    package var isReportedPaid: Bool {
        if stage == .paid { return account.held.minor == 0 }
        let report: OpenedDocument? = thread.documents.last {
            $0.header.author == buyer && $0.type == .paid
        }
        guard let report, !account.payable.isEmpty else { return false }
        let requests: [OpenedDocument] = account.deposits.map(\.document)
        return (account.entries.compactMap(\.document) + requests).allSatisfy {
            $0.header.number < report.header.number
        }
    }

    /// Whether the buyer reports a payment by a message, since no escrow is open.
    package var takesPaymentReport: Bool {
        (stage == .delivered || stage == .agreed) && !account.payable.isEmpty
    }

    package var hasHeldInvoice: Bool { !heldInvoices.isEmpty }

    package func isHeld(_ invoice: Invoice) -> Bool {
        heldInvoices.contains(invoice.document.header.number)
    }

    private var isAwaitingInvoice: Bool {
        stage == .agreed || stage != .cancelled && validInvoices.isEmpty
    }

    /// The open amount and the next deadline, as a sentence.
    package var outlook: Phrase? {
        if isNegotiating { return Phrase("An answer is due by {day}.", ["day": answerBy]) }
        if hasHeldInvoice { return Phrase("Payment is on hold until the seller invoices again.") }
        if let due = account.payable.map(\.due).min() {
            let amount: Int128 = account.payable.filter { $0.due == due }.reduce(0) {
                $0 + $1.balance.minor
            }
            return Phrase(
                "{amount} is due by {day}.",
                ["amount": Money(amount, account.currency), "day": CivilDay(due)])
        }
        guard account.surplus.minor > 0 else { return nil }
        return isAwaitingInvoice
            ? Phrase("{amount} counts towards the next invoice.", ["amount": account.surplus])
            : Phrase("{amount} is to be refunded to the buyer.", ["amount": account.surplus])
    }

    /// The reason why the seller must not cancel, beyond those that the ledger knows.
    package func cancellationObstacle(at now: Timestamp) -> Phrase? {
        guard let sale, sale.status.isOpen else { return nil }
        if account.held.minor > 0 {
            return Phrase(
                "You have received {amount}. You can cancel only after a refund.",
                ["amount": account.held])
        }
        if hasHeldInvoice {
            return Phrase("The buyer cannot pay an invoice that is on hold. Send a new one first.")
        }
        // A corrected invoice can give the buyer more time than the escrow does.
        guard let due = account.payable.map(\.due).max(), due >= now, due > sale.sellerBoundUntil
        else { return nil }
        return Phrase("If no money arrives, you can cancel after {day}.", ["day": CivilDay(due)])
    }
}
