import Client
import Ledger
import LedgerSchema
import Localization
import Markup
import PortalCore
import PortalKit
import Primitives
import Workflows

/// The forms with which a seller keeps the account.
extension SaleView {
    /// The entries that are possible now, apart from the next step.
    var bookkeeping: HTML {
        let books: SaleAccount = deal.account
        let hasStep: Bool = moneyStep != nil
        var parts: [HTML] = []
        if books.latestRequest != nil, !hasStep || books.payable.isEmpty {
            parts.append(receiptForm(isMain: false))
        }
        if books.held.minor > 0, !hasStep || !books.payable.isEmpty {
            parts.append(refundForm(isMain: false))
        }
        if let invoice = deal.invoices.first(where: deal.isHeld)
            ?? deal.invoices.last(where: { !$0.isCredited })
        {
            parts.append(InvoiceView.creditForm(for: invoice, at: model.path, form))
        }
        let isReplaceable: Bool = books.payable.allSatisfy { $0.isDeposit && deal.isHeld($0) }
        if deal.stage == .agreed, isReplaceable, model.draft == nil,
            model.forward?.isSuspended != true, model.forward?.hasLostDevices != true
        {
            let deposit: ProcedureForm = prefilled(form(.invoice))
            parts.append(
                deposit.folded(
                    tr("Ask for a deposit"), tr("Send the request"), deposit.required(.deposit),
                    invoiceFields(deposit)))
        }
        if let state = model.forward, state.open.count > 0, !books.payable.isEmpty {
            parts.append(.folded(tr("Commit the devices"), commitForm(state)))
        }
        return "\(parts)"
    }

    func receiptForm(isMain: Bool) -> HTML {
        moneyForm(
            .receipt, deal.account.payable.first?.balance, tr("Record a payment"),
            tr("Record as received"), isMain: isMain)
    }

    func refundForm(isMain: Bool) -> HTML {
        let surplus: Money = deal.account.surplus
        return moneyForm(
            .refund, surplus.minor > 0 ? surplus : nil, tr("Record a refund"),
            tr("Record as refunded"), isMain: isMain)
    }

    private func moneyForm(
        _ procedure: Procedure, _ amount: Money?, _ summary: HTML, _ button: HTML, isMain: Bool
    ) -> HTML {
        var entry: ProcedureForm = form(procedure)
        entry.defaults[.amount] = amount.map { LocalNumber.text(decimal: $0.decimal) }
        entry.defaults[.day] = deal.day(at: model.now).text
        let fields: HTML = .fields([
            entry.field(.amount, isRequired: true, hint: HTML(deal.account.currency.code)),
            entry.field(.day, isRequired: true),
        ])
        var pair: HTML = "<div class=\"pair\">\(fields)</div>" + entry.state.alert("invoice")
        if procedure == .receipt, amount == nil || entry.wasSent {
            pair += entry.optional(.overpaid)
        }
        return isMain
            ? entry.html(button, isPrimary: true, pair) : entry.folded(summary, button, pair)
    }
}
