import Catalogue
import Client
import Localization
import Markup
import Primitives
import Workflows

/// An invoice to print, with the seller's forms for a receipt and a credit note.
struct InvoiceView {
    let invoice: Invoice
    let model: SaleModel
    let form: FormState

    static func path(_ number: LogIndex) -> String { "/my/invoices/\(number.rawValue)" }

    var page: PortalPage {
        let fields: [String: String] = invoice.document.fields
        func party(_ id: AccountID, _ details: String?) -> HTML {
            .party(id, model.parties[id]?.legalName) + .prose(details)
        }
        let facts: HTML = .facts([
            (tr("Seller"), party(model.deal.seller, fields["address"])),
            (tr("Buyer"), party(model.deal.buyer, fields["billing"])),
            (tr("Date"), .day(invoice.document.header.time)),
            (tr("Payment due"), .day(invoice.due)),
            (tr("Bank details"), .prose(invoice.bank)), (tr("Message"), .prose(fields["note"])),
            (tr("Attachments"), ThreadView.files(of: invoice.document)),
        ])
        let rate: PhraseValue = .number(invoice.taxRate.decimal(places: 2))
        let sums: HTML = .amounts(
            [(tr("Tax, {rate} %", ["rate": rate]), .money(invoice.tax))],
            total: (tr("Total"), .money(invoice.total)))
        let print: HTML = .printButton()
        let back: HTML = .linkButton(model.path, tr("Back to the sale"))
        return PortalPage(
            Phrase("Invoice {number}", ["number": PhraseValue.user(invoice.number)]),
            menu: SalesPage.path,
            subtitle: invoice.badge(at: model.now),
            actions: "<div class=\"row screen\">\(back)\(print)</div>",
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
                tr("Correct a mistake"), tr("Send a credit note"), credit.required(.invoiceNumber),
                credit.optional(.note), credit.files()),
        ]
        return "<section class=\"screen\">\(parts)</section>"
    }
}

extension Invoice {
    func badge(at now: Timestamp) -> HTML {
        if isCancelled { return .status(tr("Invoice cancelled"), .neutral) }
        if !isOpen { return .status(tr("Paid"), .good) }
        return due < now ? .status(tr("Overdue"), .bad) : .status(tr("Awaiting payment"), .waiting)
    }
}
