import Catalogue
import Client
import Custody
import Localization
import Markup
import PortalKit
import Primitives
import Workflows

/// An invoice or its credit note to print, with the seller's forms.
struct InvoiceView {
    let invoice: Invoice
    /// Set if the page shows the credit note.
    let credit: OpenedDocument?
    let model: SaleModel
    let form: FormState

    static func path(_ number: LogIndex) -> PortalURL { .invoice(number) }

    private var shown: OpenedDocument { credit ?? invoice.document }

    private var facts: HTML {
        let fields: [String: String] = invoice.document.fields
        func party(_ id: AccountID, _ details: String?) -> HTML {
            .party(id, model.parties[id]?.legalName) + .prose(details)
        }
        let month: CivilMonth = CivilMonth(
            ordinal: CivilMonth(invoice.document.header.time).ordinal - 1)
        let period: HTML = tr(
            "Energy up to the end of {month}, less earlier invoices", ["month": month])
        return .facts([
            (tr("Seller"), party(model.deal.seller, fields["address"])),
            (tr("Buyer"), party(model.deal.buyer, fields["billing"])),
            (tr("Date"), .day(shown.header.time)),
            (tr("Period"), model.deal.isForward ? period : .empty),
            credit == nil
                ? (tr("Payment due"), .day(invoice.due))
                : (tr("Invoice cancelled"), invoice.document.invoiceLink),
            (tr("Bank details"), credit == nil ? .prose(invoice.bank) : .empty),
            (tr("Message"), .prose(shown.fields["note"])),
            (tr("Attachments"), ThreadView.files(of: shown)),
        ])
    }

    private var sums: HTML {
        let rate: PhraseValue = .number(invoice.taxRate.decimal(places: 2))
        let total: HTML = .amounts(
            [(tr("Tax, {rate} %", ["rate": rate]), .money(invoice.tax))],
            total: (credit == nil ? tr("Total") : tr("Total credited"), .money(invoice.total)))
        guard credit == nil, invoice.prepaid.minor > 0 else { return total }
        let rest: Int128 = invoice.balance.minor
        return total
            + .amounts(
                [(tr("Paid on an earlier invoice"), .money(invoice.prepaid))],
                total: (
                    rest < 0 ? tr("To refund") : tr("Left to pay"),
                    .money(Money(abs(rest), invoice.net.currency))
                ))
    }

    var page: PortalPage {
        let back: HTML = .linkButton(model.path, tr("Back to the sale"))
        let number: PhraseValue = .user(shown.fields["number"] ?? "")
        return PortalPage(
            credit == nil
                ? Phrase("Invoice {number}", ["number": number])
                : Phrase("Credit note {number}", ["number": number]),
            menu: .sales,
            subtitle: credit == nil ? invoice.badge(in: model.deal, at: model.now) : .empty,
            actions: "<div class=\"row screen\">\(back)\(HTML.printButton())</div>",
            body: form.notice + model.alerts
                + "<section>\(facts)\(invoice.terms.html)\(sums)</section>" + corrections)
    }

    private var corrections: HTML {
        guard model.isSeller, !invoice.isCredited else { return .empty }
        let number: LogIndex = invoice.document.header.number
        let fixed: [RequestField: String] = [.sale: number.urlText, .invoice: number.urlText]
        let receipt: ProcedureForm = ProcedureForm(
            .receipt, at: Self.path(number), form, fixed: fixed)
        let credit: ProcedureForm = ProcedureForm(
            .credit, at: Self.path(number), form, fixed: fixed)
        let parts: [HTML] = [
            invoice.isOpen ? receipt.html(tr("The money has arrived: send a receipt")) : .empty,
            credit.folded(
                tr("Correct a mistake"), tr("Send a credit note"),
                .paragraph(
                    tr(
                        """
                        A credit note cancels the whole invoice of {amount}, and cannot be \
                        undone. Money that you have received counts towards the next invoice.
                        """,
                        ["amount": invoice.total])), credit.required(.invoiceNumber),
                credit.optional(.note), credit.files()),
        ]
        return "<section class=\"screen\">\(parts)</section>"
    }
}

extension OpenedDocument {
    var invoiceLink: HTML {
        .link(InvoiceView.path(header.number), HTML(user: fields["number"] ?? ""))
    }
}

extension Invoice {
    func badge(in deal: Deal, at now: Timestamp) -> HTML {
        if isCancelled { return .status(tr("Invoice cancelled"), .neutral) }
        if !isOpen { return .status(tr("Paid"), .good) }
        if deal.stage == .paid { return .status(HTML(deal.stage.phrase), .waiting) }
        return due < now ? .status(tr("Overdue"), .bad) : .status(tr("Awaiting payment"), .waiting)
    }
}
