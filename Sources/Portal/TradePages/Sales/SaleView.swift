import Client
import Ledger
import LedgerSchema
import Localization
import Markup
import PortalCore
import PortalKit
import Primitives
import Wire
import Workflows

/// One sale: its next step, its story, its account and its certificates.
struct SaleView {
    /// The first card of the page.
    struct Step {
        let title: HTML
        let body: HTML
        /// False while the other party is awaited.
        var isOwn: Bool = true

        var html: HTML {
            let label: HTML = isOwn ? tr("Your next step") : tr("Next step")
            return """
                <section\(isOwn ? " class=\"turn\"" : .empty)><small>\(label)</small>
                <h2>\(title)</h2>\(body)</section>

                """
        }
    }

    let model: SaleModel
    let mayDispute: Bool
    let form: FormState

    var deal: Deal { model.deal }

    var page: PortalPage {
        let next: Step? = model.isSeller ? sellerStep : buyerStep
        let main: [HTML] = [
            next?.html ?? .empty, clientsStep, registryStep, timeline, invoices, otherActions,
        ]
        let outlook: Phrase? = model.isDoubted ? nil : deal.outlook
        let invoice: HTML? = deal.validInvoices.last.map {
            .linkButton(
                InvoiceView.path($0.document.header.number), tr("View invoice"), icon: .document)
        }
        return PortalPage(
            deal.title(for: model.account, model.names), menu: .sales,
            subtitle: .sentences([deal.badges(at: model.now), outlook.map { HTML($0) } ?? .empty]),
            actions: invoice ?? .empty,
            body: form.notice + model.alerts
                + (model.waiting.map { .notice(HTML($0), .waiting) } ?? .empty)
                + .split("\(main)", aside: facts))
    }

    private var clientsStep: HTML {
        if model.owesClients {
            return .card(
                tr("Your clients"),
                note: tr("They lack a statement, or the certificates of this cancelled sale."),
                form(.share).html(tr("Bring them up to date")))
        }
        guard deal.stage == .agreed, !model.isSeller, model.forward?.canGrow == true else {
            return .empty
        }
        return .card(
            tr("The project has new devices"),
            note: tr("They can deliver at the same price, up to your order’s quantity."),
            form(.extend).html(tr("Ask for them too")))
    }

    /// - Parameter document: the terms that the step is about.
    func form(_ procedure: Procedure, about document: OpenedDocument? = nil) -> ProcedureForm {
        ProcedureForm(
            procedure, at: model.path, form,
            fixed: [.sale: (document?.header.number ?? deal.thread.number).urlText])
    }

    private var registryStep: HTML {
        guard model.hasRegistrySteps else { return .empty }
        return Step(
            title: tr("A step at the registry awaits you"),
            body: .row(.linkButton(.registryCertificates, tr("View the steps"), isPrimary: true))
        ).html
    }

    private var buyerStep: Step? {
        if let offer = deal.counterOffer {
            let agree: ProcedureForm = form(.agree, about: deal.answer)
            return Step(
                title: tr("Answer the counter-offer"),
                body: offer.html
                    + .row(agree.html(tr("Agree to these terms"), isPrimary: true) + withdrawal))
        }
        let cancel: HTML = form(.cancel).html(tr("Cancel the sale"), isGrave: true)
        switch deal.stage {
        case .requested, .countered:
            let news: HTML =
                deal.hasSellersTerms
                ? tr(
                    "You have agreed to the seller’s terms. You will be notified when it confirms.")
                : tr(
                    "The seller can accept, decline or make a counter-offer. You will be notified.")
            return Step(
                title: tr("Awaiting the seller"), body: .paragraph(news) + withdrawal, isOwn: false)
        case .unpaid, .paid:
            guard model.isDoubted else { return escrowStep(cancel) }
            return Step(
                title: tr("On hold because of a suspension or a recall"), body: cancel, isOwn: false
            )
        case .delivered where model.isDoubted:
            return Step(
                title: tr("On hold because of a suspension or a recall"), body: .empty, isOwn: false
            )
        case .delivered:
            if let step = paymentStep(before: redemption) { return step }
            guard !model.redeemable.isEmpty else { return nil }
            return Step(title: tr("Redeem the certificates"), body: redemption)
        case .agreed:
            if let step = paymentStep(before: .empty) { return step }
            return Step(
                title: tr("Awaiting the next invoice"),
                body: .paragraph(
                    tr("Certificates are issued straight to you, and invoiced monthly."),
                    deal.terms?.hasIRECs == true
                        ? tr(
                            "Unless an order does, <a>request each MWh</a> after its month.",
                            link: .registryCertificates) : .empty),
                isOwn: false)
        case .declined, .withdrawn, .expired, .cancelled:
            guard deal.account.surplus.minor == 0 else {
                return Step(
                    title: tr("Awaiting the refund"),
                    body: .paragraph(
                        tr("The seller is to refund {amount}.", ["amount": deal.account.surplus])),
                    isOwn: false)
            }
            return Step(
                title: HTML(deal.stage.phrase),
                body: .linkButton(.market, tr("Find other projects")), isOwn: false)
        }
    }

    /// The buyer's step while an invoice is open and no escrow is.
    private func paymentStep(before rest: HTML) -> Step? {
        guard let payment else { return nil }
        if deal.isReportedPaid {
            return Step(
                title: tr("Awaiting the seller"),
                body: .paragraph(tr("The seller is checking your payment.")) + rest, isOwn: false)
        }
        if deal.hasHeldInvoice { return holdStep(before: rest) }
        let report: HTML = .row(form(.paid).html(tr("Mark as paid")))
        return Step(title: tr("Pay the invoice"), body: payment + Self.stacked(report, rest))
    }

    /// It has no bank details. A buyer who paid before the hold can still report that.
    private func holdStep(before rest: HTML) -> Step {
        let report: HTML =
            deal.stage == .paid ? .empty : .row(form(.paid).html(tr("I have already paid")))
        return Step(
            title: tr("Awaiting a new invoice"), body: Self.stacked(report, rest), isOwn: false)
    }

    private static func stacked(_ report: HTML, _ rest: HTML) -> HTML {
        rest.isEmpty ? report : "<div class=\"stack\">\(report)<div>\(rest)</div></div>"
    }

    private func escrowStep(_ cancel: HTML) -> Step {
        guard let payment, !deal.isReportedPaid else {
            let news: HTML =
                deal.isReportedPaid
                ? tr("The seller is checking your payment, and will then deliver.")
                : deal.validInvoices.isEmpty
                    ? tr("There is no open invoice.")
                    : tr("The seller has received your payment, and delivers next.")
            return Step(
                title: tr("Awaiting the seller"), body: .paragraph(news) + cancel, isOwn: false)
        }
        if deal.hasHeldInvoice { return holdStep(before: cancel) }
        let match: HTML =
            model.warnings.isEmpty && deal.terms != nil
            ? .done(tr("The certificates are held for you, and they match your request."))
            : .empty
        let report: HTML =
            deal.stage == .unpaid ? form(.paid).html(tr("Mark as paid"), isPrimary: true) : .empty
        return Step(title: tr("Pay the invoice"), body: match + payment + .row(report + cancel))
    }

    private var withdrawal: HTML {
        deal.isNegotiating ? form(.cancel).html(tr("Withdraw the request"), isGrave: true) : .empty
    }

    /// Nil if nothing is open.
    private var payment: HTML? {
        let open: [Invoice] = deal.account.payable
        guard let latest = open.last else { return nil }
        let requests: [HTML] = open.map { invoice in
            .paragraph(
                tr(
                    "Pay <b>{amount}</b> by {day}, quoting <a>invoice {number}</a>, to:",
                    [
                        "amount": invoice.balance, "day": CivilDay(invoice.due),
                        "number": HTML(user: invoice.number),
                    ],
                    link: InvoiceView.path(invoice.document.header.number)))
        }
        return "\(requests)" + .prose(latest.bank)
    }

    private var redemption: HTML {
        guard let year = model.redeemable.map(\.series.vintage).max() else { return .empty }
        let ranges: [DRECRange] = model.redeemable.filter { $0.series.vintage == year }
        let otherYears: HTML =
            ranges.count == model.redeemable.count
            ? .empty
            : .paragraph(
                tr(
                    "Each year’s energy gets its own statement, beginning with {year}.",
                    ["year": String(year)]))
        let fields: [HTML.FormField] =
            CertificateForm.claimFields(for: model.parties[deal.buyer]) + [
                CertificateForm.periodField(year)
            ]
        let hidden: [HTML] = [
            HTML.formNumber, .hidden("deed", CertificateForm.redeem.rawValue),
            .hidden("sale", deal.thread.number.urlText),
            .hidden("amount", "\(ranges.kilowattHours)"),
            .hidden("drecs", ranges.map(\.description).joined(separator: " ")),
        ]
        return .paragraph(
            tr("The certificates are yours. Redeem them to get a statement."),
            tr(
                "For a report on your consumption, <a>plan it under Reports</a> instead.",
                link: .reports))
            + otherYears
            + .form(
                .certificateReview,
                tr("Redeem {amount} kWh", ["amount": ranges.kilowattHours]),
                isQuestion: true, "\(hidden)" + .fields(fields))
    }

    private var invoices: HTML {
        let rows: [[HTML]] = (deal.account.deposits + deal.invoices).map { invoice in
            let notes: [HTML] = invoice.creditNotes.map {
                tr("Credit note {number}", ["number": $0.document.invoiceLink])
            }
            return [
                .cell(
                    invoice.document.invoiceLink,
                    detail: invoice.isDeposit ? tr("Deposit") : notes.joined(by: ", ")),
                .day(invoice.due), .money(invoice.total), invoice.badge(in: deal, at: model.now),
            ]
        }
        // The header links to a single one.
        guard rows.count > 1 || rows.count > deal.validInvoices.count else { return .empty }
        return .card(
            tr("Invoices"),
            .table(
                tr("Invoices"),
                [
                    .text(tr("Invoice")), .text(tr("Payment due")), .number(tr("Total")),
                    .text(tr("Status")),
                ], rows, showsCaption: false))
    }

    private var otherActions: HTML {
        guard deal.sale != nil || deal.stage == .agreed else { return .empty }
        let dispute: ProcedureForm = form(.dispute)
        let escalation: HTML =
            mayDispute
            ? dispute.folded(
                tr("Ask the initiative to decide"), tr("Open a case"),
                .paragraph(
                    tr("The initiative will see this sale’s documents, with their prices."),
                    tr("The other party can read the case and answer it.")),
                dispute.required(.note), dispute.files(tr("Bank records")))
            : .note(tr("In a dispute, an administrator of your account can open a case."))
        return .card(tr("Other actions"), (model.isSeller ? bookkeeping : .empty) + escalation)
    }
}

extension SaleModel {
    var alerts: HTML { "\(warnings.map { HTML.notice(HTML($0), .bad) })" }
}
