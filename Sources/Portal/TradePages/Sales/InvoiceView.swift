import Client
import LedgerSchema
import Localization
import Markup
import PortalCore
import PortalKit
import Primitives
import Wire
import Workflows

/// An invoice, a request for a deposit or a credit note as the seller's document, to print.
struct InvoiceView {
    let invoice: Invoice
    /// Set if the page shows the credit note.
    let credit: Invoice.CreditNote?
    let model: SaleModel
    let form: FormState
    /// The portal's URL.
    let address: String

    static func path(_ number: LogIndex) -> PortalURL { .invoice(number) }

    var deal: Deal { model.deal }
    private var shown: OpenedDocument { credit?.document ?? invoice.document }

    var page: PortalPage {
        let back: HTML = .linkButton(model.path, tr("Back to the sale"))
        let number: PhraseValue = .user(shown.sale.number ?? "")
        let title: Phrase =
            credit != nil
            ? Phrase("Credit note {number}", ["number": number])
            : invoice.isDeposit
                ? Phrase("Deposit request {number}", ["number": number])
                : Phrase("Pro forma invoice {number}", ["number": number])
        let sheet: [HTML] = [
            headline, parties, references, items, irecs, sums, settlement, delivery,
        ]
        return PortalPage(
            title, menu: .sales, subtitle: tr("Sale of energy attribute certificates"),
            actions: "<div class=\"row screen\">\(back)\(HTML.printButton())</div>",
            body: "<div class=\"screen\">\(form.notice)\(model.alerts)</div>"
                + "<article class=\"card paper\">\(sheet)</article>" + annex + corrections)
    }

    private var irecs: HTML {
        guard let numbers = invoice.document.sale.irecs else { return .empty }
        return .paragraph(tr("I-RECs, by facility: {numbers}", ["numbers": HTML(user: numbers)]))
    }

    private var headline: HTML {
        guard credit == nil else { return .empty }
        let label: HTML = tr("Left to pay, as of {day}", ["day": deal.day(at: model.now)])
        return """
            <div class="head"><div>\(HTML.small(label))<p class="number">\
            \(HTML.money(invoice.balance))</p></div>\(invoice.badge(in: deal, at: model.now))</div>

            """
    }

    private var parties: HTML {
        func party(_ role: HTML, _ id: AccountID, _ details: String?) -> HTML {
            let name: String = model.names[id]
            // Most companies start their details with their name.
            let repeatsName: Bool = details?.lowercased().hasPrefix(name.lowercased()) == true
            let heading: HTML = repeatsName ? .empty : "<b>\(user: name)</b>"
            return "<div><h2>\(role)</h2>\(heading)\(HTML.prose(details))</div>"
        }
        let stated: SaleDocument = invoice.document.sale
        return .columns(
            party(tr("Seller"), deal.seller, stated.address),
            party(tr("Buyer"), deal.buyer, stated.billing))
    }

    private var references: HTML {
        let facts: [(name: HTML, value: HTML)] = [
            (tr("Date"), .day(shown.day.start)),
            (tr("Delivery date"), deliveryDate),
            credit == nil
                ? (tr("Payment due"), .day(invoice.due))
                : (tr("Invoice"), invoice.document.invoiceLink),
            (tr("Buyer’s order number"), .prose(invoice.document.sale.order)),
            (
                tr("Seller’s reference"),
                tr("Sale {number}", ["number": deal.thread.number.urlText])
            ),
        ]
        let items: [HTML] = facts.filter { !$0.value.isEmpty }.map {
            "<div><dt>\($0.name)</dt> <dd>\($0.value)</dd></div>\n"
        }
        return "<dl class=\"references\">\(items)</dl>\n"
    }

    private var deliveryDate: HTML {
        if invoice.isDeposit || invoice.isCancelled || credit != nil { return .empty }
        if deal.isForward {
            let month: CivilMonth = CivilMonth(
                ordinal: CivilMonth(invoice.document.day.start).ordinal - 1)
            return tr("Energy up to the end of {month}, less earlier invoices", ["month": month])
        }
        return deal.sale?.closed.map { .day(deal.day(at: $0).start) } ?? tr("On payment")
    }

    /// Only the owner of the devices can declare anything about their energy.
    private var standing: HTML {
        guard let seller = model.parties[deal.seller] else { return .empty }
        let isOwn: Bool = model.pools.values.allSatisfy {
            $0.owner == seller.id && $0.kind != .reservation
        }
        return .note(
            tr("Seller: {check}.", ["check": Phrase.companyCheck(by: model.checkedBy)]),
            isOwn ? HTML(seller.declared.sentences) : .empty)
    }

    private var sums: HTML {
        let net: Money = credit?.net ?? invoice.net
        let total: Money = credit?.total ?? invoice.total
        let rate: PhraseValue = .number(invoice.taxRate.decimal(places: 2))
        let notes: [HTML] = [
            .paragraph(
                tr(
                    """
                    <b>No electricity is supplied.</b> Each certificate carries the attributes of \
                    1 kWh.
                    """
                ), tr("This document is not a tax invoice.")),
            .prose(invoice.document.sale.taxNote), .prose(shown.sale.note),
            ThreadView.files(of: shown), standing,
        ]
        let amounts: HTML = .amounts(
            [
                (tr("Total before tax"), .money(net)),
                (
                    tr("VAT, {rate} %", ["rate": rate]),
                    .money(Money(total.minor - net.minor, net.currency))
                ),
            ], total: (credit == nil ? tr("Total with tax") : tr("Total credited"), .money(total)))
        return .columns("<div>\(notes)</div>", amounts)
    }

    private var settlement: HTML {
        guard credit == nil else { return .empty }
        let reference: HTML = "<b>\(user: invoice.number)</b>"
        let transfer: HTML =
            deal.isHeld(invoice)
            ? .paragraph(tr("Payment is on hold until the seller invoices again."))
            : .prose(invoice.bank) + .amounts([(tr("Payment reference"), reference)])
        let lines: [(name: HTML, amount: Int128)] =
            invoice.creditNotes.map {
                (tr("Credit note {number}", ["number": $0.document.invoiceLink]), $0.total.minor)
            } + [
                (tr("Received"), invoice.received.minor),
                (
                    tr("Cancelled"),
                    invoice.isCancelled ? invoice.creditable.minor - invoice.received.minor : 0
                ),
            ]
        let rows: [(name: HTML, value: HTML)] = lines.filter { $0.amount > 0 }.map {
            ($0.name, .money(Money(-$0.amount, invoice.total.currency)))
        }
        var account: HTML = .amounts(
            [(tr("Total with tax"), .money(invoice.total))] + rows,
            total: (tr("Left to pay"), .money(invoice.balance)))
        if deal.payment(at: model.now) == .refundDue {
            account += .amounts([(tr("To refund"), .money(deal.account.surplus))])
        }
        let heading: HTML = tr("Account on {day}", ["day": deal.day(at: model.now)])
        let bank: HTML = invoice.isCancelled ? tr("Bank details") : tr("Pay by bank transfer")
        return """
            <div class="cols box"><div><h2>\(bank)</h2>\(transfer)</div>
            <div><h2>\(heading)</h2>\(account)</div></div>

            """
    }

    /// Leads to the public record of the escrow or the reservation.
    private var delivery: HTML {
        guard credit == nil, let entry = deal.sale?.entry ?? deal.terms?.reservation else {
            return .empty
        }
        let url: String = "\(address)/entries/\(entry.rawValue)"
        let words: HTML = .note(
            tr(
                "The certificates go to account {account}. Check them on the ledger: {url}",
                ["account": "\(deal.buyer)" as String, "url": HTML.link(url, HTML(url))]))
        return "<div class=\"permalink\">\(words)\(QRCode(url)?.svg ?? .empty)</div>\n"
    }

    private var corrections: HTML {
        guard model.isSeller, credit == nil, !invoice.isCredited, !invoice.isDeposit else {
            return .empty
        }
        let path: PortalURL = Self.path(invoice.document.header.number)
        return
            "<section class=\"screen\">\(Self.creditForm(for: invoice, at: path, form))</section>"
    }

    static func creditForm(for invoice: Invoice, at path: PortalURL, _ form: FormState) -> HTML {
        let number: String = invoice.document.header.number.urlText
        let credit: ProcedureForm = ProcedureForm(
            .credit, at: path, form, fixed: [.sale: number, .invoice: number])
        let own: HTML.FormField = credit.field(
            .invoiceNumber, label: tr("Credit note number"), isRequired: true)
        let amount: HTML.FormField = credit.field(
            .amount,
            hint: tr("Leave it empty to cancel all {amount}.", ["amount": invoice.creditable]))
        return credit.folded(
            tr("Send a credit note"), tr("Send the credit note"),
            .paragraph(
                tr(
                    """
                    A credit note for invoice {number} cannot be undone. Money that you have \
                    received counts towards the next invoice.
                    """,
                    ["number": HTML(user: invoice.number)])), .fields([own, amount]),
            credit.optional(.note), credit.files())
    }
}

extension OpenedDocument {
    var invoiceLink: HTML {
        .link(InvoiceView.path(header.number), HTML(user: sale.number ?? ""))
    }
}

extension Invoice {
    func badge(in deal: Deal, at now: Timestamp) -> HTML {
        if isCancelled { return .status(tr("Invoice cancelled"), .neutral) }
        if !isOpen { return .status(tr("Paid"), .good) }
        if deal.isHeld(self) { return .status(tr("Invoice on hold"), .bad) }
        if isPartlyPaid, due >= now { return .status(tr("Partly paid"), .waiting) }
        if deal.stage == .paid, deal.account.held.minor == 0 {
            return .status(HTML(deal.stage.phrase), .waiting)
        }
        return due < now ? .status(tr("Overdue"), .bad) : .status(tr("Awaiting payment"), .waiting)
    }
}
