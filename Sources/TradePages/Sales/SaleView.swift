import Catalogue
import Client
import Custody
import Ledger
import Localization
import Markup
import PortalKit
import Primitives
import Wire
import Workflows

/// One sale: its next step, its terms, its invoices and its messages.
struct SaleView {
    let model: SaleModel
    let mayDispute: Bool
    let form: FormState

    var deal: Deal { model.deal }

    var page: PortalPage {
        let next: HTML = model.isSeller ? sellerStep : buyerStep
        let main: [HTML] = [
            next.isEmpty ? .empty : .card(tr("Next step"), next), invoices, messages,
        ]
        return PortalPage(
            deal.title(for: model.account, model.names), menu: .sales,
            subtitle: "\(deal.thread.number.description) \(deal.badge)", actions: steps,
            body: form.notice + model.alerts + .split("\(main)", aside: terms))
    }

    /// - Parameter document: the terms that the step is about.
    func form(_ procedure: Procedure, about document: OpenedDocument? = nil) -> ProcedureForm {
        ProcedureForm(
            procedure, at: model.path, form,
            fixed: [.sale: (document?.header.number ?? deal.thread.number).urlText])
    }

    private var steps: HTML {
        let positions: [Deal.Stage: Int] = [
            .requested: 0, .countered: 0, .unpaid: 1, .paid: 2, .delivered: 3,
        ]
        guard !deal.isForward, let current = positions[deal.stage] else { return .empty }
        return .steps([tr("Terms"), tr("Payment"), tr("Delivery")], current: current)
    }

    private var terms: HTML {
        let other: V1.Account? = model.parties[model.isSeller ? deal.buyer : deal.seller]
        let verified: HTML =
            other?.review == nil ? .empty : " " + .status(tr("Verified company"), .good)
        var facts: [(HTML, HTML)] = [
            (
                model.isSeller ? tr("Buyer") : tr("Seller"),
                other.map { .account($0.id, model.names) + verified } ?? .empty
            ),
            (tr("Billing details"), .prose(deal.request.fields["billing"])),
        ]
        if let sale = deal.sale, sale.status.isOpen {
            facts += [
                (tr("In escrow"), .identifiers(sale.ranges.map(\.description))),
                (tr("Payment due"), .day(sale.payBy)),
            ]
        }
        if let forward = model.forward {
            let period: Period = Period(
                start: forward.reservation.start, end: forward.reservation.end)
            let delivered: UInt64 = model.deliveries.reduce(0) { $0 + $1.wattHours }
            facts += [
                (
                    tr("Reservation"),
                    .link(
                        .reservation(forward.reservation.entry),
                        tr("{start} to {end}", ["start": period.firstDay, "end": period.lastDay]))
                ),
                (
                    tr("Devices committed"),
                    "\(forward.committed) / \(forward.reservation.askedDevices)"
                ),
                (tr("Delivered so far (kWh)"), "\(decimal: delivered.thousandth)"),
            ]
        }
        let lines: [HTML] = facts.filter { !$1.isEmpty }.map {
            "<div><small>\($0)</small><div>\($1)</div></div>"
        }
        return .card(
            tr("Terms"), "<div class=\"stack\">\(deal.terms?.html ?? .empty)\(lines)</div>")
    }

    private var buyerStep: HTML {
        if let offer = deal.counterOffer {
            return .paragraph(tr("The seller offers these terms instead.")) + offer.html
                + .row(
                    form(.agree, about: deal.answer).html(
                        tr("Agree to these terms"), isPrimary: true) + withdrawal)
        }
        let cancel: HTML = form(.cancel).html(tr("Cancel the sale"), isGrave: true)
        switch deal.stage {
        case .requested, .countered:
            return .paragraph(
                tr("The seller can accept, decline or make a counter-offer. You will be notified."))
                + withdrawal
        case .unpaid:
            let match: HTML =
                model.warnings.isEmpty && deal.terms != nil
                ? .done(tr("The certificates are held for you, and they match your request."))
                : .empty
            return match + payment
                + .row(form(.paid).html(tr("Mark as paid"), isPrimary: true) + cancel)
        case .paid:
            return .paragraph(tr("The seller is checking your payment, and will then deliver."))
                + cancel
        case .delivered: return redemption
        case .agreed:
            return .paragraph(tr("Certificates are issued straight to you, and invoiced monthly."))
                + (deal.invoices.contains(where: \.isOpen) ? payment : .empty)
        case .declined, .withdrawn, .expired, .cancelled:
            let refund: HTML = tr("The sale is cancelled. Arrange any refund directly.")
            return (deal.sale == nil ? .empty : .paragraph(refund))
                + .linkButton(.market, tr("Find other projects"))
        }
    }

    private var withdrawal: HTML {
        deal.isNegotiating ? form(.cancel).html(tr("Withdraw the request"), isGrave: true) : .empty
    }

    private var payment: HTML {
        guard let invoice = deal.invoices.last(where: \.isOpen) else {
            return .paragraph(tr("There is no open invoice."))
        }
        return .paragraph(
            tr(
                "Pay <b>{amount}</b> by {day}, quoting <a>invoice {number}</a>, to:",
                [
                    "amount": invoice.balance, "day": CivilDay(invoice.due),
                    "number": HTML(user: invoice.number),
                ],
                link: InvoiceView.path(invoice.document.header.number))) + .prose(invoice.bank)
    }

    private var redemption: HTML {
        guard let year = model.redeemable.map(\.series.vintage).max() else {
            return .row(
                .linkButton(.certificates, tr("Certificates"))
                    + .linkButton(.statements, tr("Statements")))
        }
        let fields: [HTML.FormField] =
            CertificateForm.claimFields(for: model.parties[deal.buyer]) + [
                CertificateForm.periodField(year)
            ]
        let hidden: [HTML] = [
            HTML.formNumber, .hidden("deed", CertificateForm.redeem.rawValue),
            .hidden("sale", deal.thread.number.urlText),
            .hidden("amount", "\(model.redeemable.kilowattHours)"),
            .hidden("drecs", model.redeemable.map(\.description).joined(separator: " ")),
        ]
        return .paragraph(
            tr("The certificates are yours. Redeem them to get a statement."),
            tr(
                "For a report on your consumption, <a>plan it under Reports</a> instead.",
                link: .reports))
            + .form(
                .certificateReview,
                tr("Redeem {amount} kWh", ["amount": model.redeemable.kilowattHours]),
                isQuestion: true, "\(hidden)" + .fields(fields))
    }

    private var invoices: HTML {
        let rows: [[HTML]] = deal.invoices.map { invoice in
            let credit: HTML? = invoice.creditNote.map {
                tr("Credit note {number}", ["number": $0.invoiceLink])
            }
            return [
                .cell(invoice.document.invoiceLink, detail: credit ?? .empty),
                .day(invoice.due), .money(invoice.total), invoice.badge(in: deal, at: model.now),
            ]
        }
        guard !rows.isEmpty else { return .empty }
        return .card(
            tr("Invoices"),
            .table(
                tr("Invoices"),
                [
                    .text(tr("Invoice")), .text(tr("Payment due")), .number(tr("Total")),
                    .text(tr("Status")),
                ], rows, showsCaption: false))
    }

    private var messages: HTML {
        let message = form(.message)
        let dispute = form(.dispute)
        let escalation: HTML =
            mayDispute
            ? dispute.folded(
                tr("Ask the initiative to decide"), tr("Open a case"),
                .paragraph(
                    tr("The initiative will see this sale’s documents, with their prices."),
                    tr("The other party can read the case and answer it.")),
                dispute.required(.note), dispute.files(tr("Bank records")))
            : .note(tr("In a dispute, an administrator of your account can open a case."))
        let thread: ThreadView = ThreadView(
            thread: deal.thread, names: model.names, author: model.account, path: model.path)
        return .card(
            tr("Messages"),
            thread.html
                + message.folded(
                    tr("Write a message"), tr("Send"), message.required(.note), message.files())
                + (deal.sale != nil || deal.stage == .agreed ? escalation : .empty))
    }
}

extension SaleModel {
    var alerts: HTML { "\(warnings.map { HTML.notice(HTML($0), .bad) })" }
}
