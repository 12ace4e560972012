import Client
import FormData
import Ledger
import LedgerSchema
import Localization
import Markup
import PortalCore
import PortalKit
import Primitives
import Wire
import Workflows

/// The seller's next step.
extension SaleView {
    var sellerStep: Step? {
        if deal.stage != .agreed, model.forward?.isDelivering == true {
            return Step(title: tr("Accept the terms"), body: answer)
        }
        switch deal.stage {
        case .requested:
            let title: HTML =
                deal.hasSellersTerms
                ? tr("The buyer has agreed: confirm") : tr("Answer the request")
            return Step(title: title, body: answer)
        case .countered:
            return Step(
                title: tr("Awaiting the buyer"),
                body: .paragraph(tr("The buyer has yet to answer your counter-offer."))
                    + counterForm(isMain: false) + decline, isOwn: false)
        case .expired:
            return Step(
                title: HTML(deal.stage.phrase), body: counterForm(isMain: false), isOwn: false)
        case .unpaid, .paid:
            return invoiceStep.map { Step(title: $0.title, body: $0.body + settlement) }
                ?? escrowStep
        case .delivered, .cancelled: return invoiceStep ?? moneyStep
        case .agreed: return forwardStep
        case .declined, .withdrawn: return nil
        }
    }

    private var decline: HTML {
        let cancel: ProcedureForm = form(.cancel)
        return .folded(
            tr("Decline"),
            cancel.html(tr("Decline the request"), isGrave: true, cancel.optional(.note)))
    }

    private var answer: HTML {
        guard let terms = deal.terms else { return decline }
        if deal.isForward, model.forward.map({ $0.open.count == 0 && $0.committed == 0 }) ?? true {
            return .notice(tr("No device is left to commit for this period."), .waiting) + decline
        }
        let quote: Phrase? =
            terms.total == nil
            ? Phrase("The buyer asks for your price. Send a counter-offer.") : nil
        if let obstacle = model.allocation?.obstacle ?? quote {
            let isSoldOut: Bool = model.allocation?.ranges.isEmpty == true
            return .notice(HTML(obstacle), .waiting)
                + (isSoldOut ? .empty : counterForm(isMain: true)) + decline
        }
        if let missing = model.allocation?.missingIRECs {
            return terms.html + .paragraph(HTML(missing)) + irecRequest + counterForm(isMain: false)
                + decline
        }
        let accept: ProcedureForm = prefilled(form(.accept, about: deal.request))
        let main: HTML =
            deal.isForward
            ? accept.html(
                tr("Accept the terms"), isPrimary: true,
                .paragraph(
                    tr("The buyer gets this energy before paying for it. You invoice it monthly."),
                    tr("Not committed yet: {devices}.", ["devices": model.forward?.open.text ?? ""])
                ),
                accept.optional(.afterDeposit, .note))
            : accept.html(
                tr("Accept and send the invoice"), isPrimary: true,
                .paragraph(tr("The certificates are held for this buyer until you deliver them.")),
                invoiceFields(accept))
        let prices: [HTML] = model.unmetPrices.map {
            .notice(
                tr(
                    "The buyer proposes its own price. You ask {price} per MWh for {project}.",
                    ["price": $0.price, "project": HTML(user: $0.project)]), .waiting)
        }
        let warnings: [HTML] = (model.allocation?.warnings ?? []).map {
            .notice(HTML($0), .waiting)
        }
        return terms.html + "\(prices + warnings)" + main + counterForm(isMain: false) + decline
    }

    private var irecRequest: HTML {
        guard !model.unrequested.isEmpty else {
            return model.hasRegistrySteps
                ? .empty : .paragraph(tr("The registrar records them next."))
        }
        guard !model.toRequest.isEmpty else {
            return .paragraph(
                tr(
                    "{certificates} can be requested once their month or quarter is over.",
                    ["certificates": Self.names(of: model.unrequested)]))
        }
        let others: [DRECRange] = model.toRequest.subtracting(model.unrequested)
        let reason: HTML = tr(
            "This also requests {certificates}, because the registry takes each period only once.",
            ["certificates": Self.names(of: others)])
        let named: String = model.toRequest.map(\.shortName).joined(separator: ",")
        return ProcedureForm(
            .requestCertificates, at: model.path, form, fixed: [.certificates: named]
        ).html(
            tr("Request them"), isPrimary: true,
            .paragraph(
                others.isEmpty ? .empty : reason,
                tr("Requested certificates are locked until the registry answers.")))
    }

    private static func names(of ranges: [DRECRange]) -> String {
        ranges.map(\.shortName).joined(separator: ", ")
    }

    private func counterForm(isMain: Bool) -> HTML {
        guard let terms = deal.terms else { return .empty }
        let counter: ProcedureForm = form(.counter)
        let lines: [HTML] = terms.lines.enumerated().map { index, line in
            let price: String =
                line.price.map { LocalNumber.text(decimal: Money($0, terms.currency).decimal) }
                ?? ""
            let amount: String = "\(model.allocation?.possible[index] ?? line.kilowattHours)"
            let shown: [(RequestField, String)] =
                [(.price, price)] + (deal.isForward ? [] : [(.kilowattHours, amount)])
            let fields: [HTML.FormField] = shown.map { name, value in
                var field: HTML.FormField = counter.field(
                    name, isRequired: true, hint: name == .price ? HTML(terms.currency.code) : nil)
                field.value =
                    counter.state.values.all(name.rawValue).dropFirst(index).first ?? value
                return field
            }
            return (terms.lines.count > 1 ? "<b>\(terms.title(of: line))</b>" : .empty)
                + .fields(fields, of: "line\(index)")
        }
        let html: HTML = counter.html(
            tr("Send the counter-offer"), isPrimary: isMain, "\(lines)", counter.optional(.note))
        return isMain ? html : .folded(tr("Make a counter-offer"), isOpen: counter.wasSent, html)
    }

    /// Continues from the seller's last invoice.
    func prefilled(_ form: ProcedureForm) -> ProcedureForm {
        var form: ProcedureForm = form
        let last: Invoice? = model.lastInvoice
        let own: Invoice? = model.isLastInvoiceOutdated ? nil : last
        form.defaults = [
            .invoiceNumber: last.map { Self.number(after: $0.number) }
                ?? "\(CivilDay(model.now).year)-001",
            .address: own?.document.sale.address ?? "",
            .bank: own?.bank ?? "", .paymentDays: deal.sale == nil ? "30" : "",
            .taxRate: LocalNumber.text(last?.taxRate ?? 0, places: 2),
        ]
        return form
    }

    /// `2027-009` is followed by `2027-010`.
    static func number(after last: String) -> String {
        let length: Int = last.reversed().prefix { $0.isASCII && $0.isNumber }.count
        guard let value = UInt32(last.suffix(length)) else { return "" }
        let next: String = String(UInt64(value) + 1)
        return last.dropLast(length) + String(repeating: "0", count: max(0, length - next.count))
            + next
    }

    func invoiceFields(_ form: ProcedureForm) -> HTML {
        let reason: HTML = tr("At 0 %, give the reason, such as a reverse charge or an exemption.")
        let terms: HTML = .fields([
            form.field(.taxRate), form.field(.taxNote, hint: reason), form.field(.paymentDays),
        ])
        return form.required(.invoiceNumber, .address, .bank) + terms
            + form.files(tr("Official tax invoice, if any"))
    }

    private var invoiceStep: Step? {
        guard let draft = model.draft else { return nil }
        let invoice: ProcedureForm = prefilled(form(.invoice))
        return Step(
            title: tr("Send the invoice"),
            body: .paragraph(tr("This energy has no invoice yet.")) + draft.html
                + invoice.html(tr("Send the invoice"), isPrimary: true, invoiceFields(invoice)))
    }

    private var escrowStep: Step {
        if model.isDoubted {
            return Step(
                title: tr("On hold because of a suspension or a recall"), body: settlement,
                isOwn: false)
        }
        guard !deal.account.payable.isEmpty else {
            return Step(title: tr("Deliver the certificates"), body: settlement)
        }
        let isReported: Bool = deal.stage == .paid && !deal.isMarkedPaidBySeller
        return Step(
            title: isReported ? tr("Deliver the certificates") : tr("Awaiting payment"),
            body: settlement, isOwn: isReported)
    }

    private var settlement: HTML {
        guard let sale = deal.sale else { return .empty }
        let books: SaleAccount = deal.account
        var wait: Phrase? = deal.cancellationObstacle(at: model.now)
        if wait == nil, sale.sellerBoundUntil >= model.now {
            wait = Phrase(
                "If no money arrives, you can cancel after {day}.",
                ["day": CivilDay(sale.sellerBoundUntil)])
        } else if wait == nil, model.isAfterOutage {
            wait = Phrase("The network was interrupted, so the buyer gets one more day.")
        }
        let isReported: Bool = sale.status == .paid && books.held.minor == 0
        let lead: HTML =
            isReported
            ? tr("The buyer reports that it has paid. Check your bank account, then deliver.")
            : books.held.minor == 0 && !deal.hasHeldInvoice
                ? tr("When the money has arrived, record it below and deliver.") : .empty
        let deliver: HTML = form(.deliver).html(
            tr("Deliver the certificates"), isPrimary: isReported || books.payable.isEmpty)
        let cancel: HTML =
            wait == nil ? form(.cancel).html(tr("Cancel the sale"), isGrave: true) : .empty
        let obstacle: HTML = wait.map { HTML($0) } ?? .empty
        guard !model.isDoubted else { return .paragraph(obstacle) + .row(cancel) }
        return .paragraph(lead, obstacle) + .row(deliver + cancel)
    }

    private var forwardStep: Step {
        if let state = model.forward, state.open.count > 0, deal.account.payable.isEmpty {
            let commit: HTML = commitForm(state)
            return Step(
                title: tr("Commit the devices"), body: commit + (invoiceStep?.body ?? .empty))
        }
        return invoiceStep ?? moneyStep
            ?? Step(
                title: tr("Awaiting the next invoice"),
                body: .paragraph(tr("An invoice is drafted here after each month with energy.")),
                isOwn: false)
    }

    func commitForm(_ state: ForwardState) -> HTML {
        form(.accept, about: deal.request).html(
            tr("Commit the devices"), isPrimary: true,
            .paragraph(tr("Not committed yet: {devices}.", ["devices": state.open.text])))
    }

    /// The step that settles the account once the certificates need none.
    var moneyStep: Step? {
        guard deal.sale?.status.isOpen != true, model.draft == nil else { return nil }
        if !deal.account.payable.isEmpty {
            let report: HTML =
                deal.isReportedPaid ? tr("The buyer reports that it has paid.") : .empty
            return Step(
                title: tr("Record the payment"),
                body: .paragraph(report, tr("Record it once your bank shows it."))
                    + receiptForm(isMain: true))
        }
        guard deal.payment(at: model.now) == .refundDue else { return nil }
        return Step(
            title: tr("Refund the buyer"),
            body: .paragraph(tr("Record it once your bank shows it.")) + refundForm(isMain: true))
    }
}
