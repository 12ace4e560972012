import Client
import Ledger
import LedgerSchema
import Localization
import Primitives
import Wire

/// The seller's invoices and requests for deposits.
extension SaleSteps {
    private static let paymentDays: ClosedRange<UInt64> = 7...59

    /// The end of the last day, which keeps clear of the ledger's bounds of 7 and 60 days.
    func dueDate(_ input: inout RequestReader) -> Timestamp {
        let days: UInt64 = input.decimal(.paymentDays, in: Self.paymentDays) ?? 30
        return Timestamp(CivilDay(now).start.rawValue + (days + 1) * Timestamp.secondsPerDay - 1)
    }

    /// Invoices, requests for deposits and credit notes share one set of numbers.
    func unusedNumber(_ input: inout RequestReader) async throws -> String {
        let number: String = input.words(
            .invoiceNumber, limit: Sales.numberLength, isRequired: true)
        guard input.invalid.problems[.invoiceNumber] == nil else { return number }
        plan.require(unchanged: .documents(of: account))
        let found: [OpenedDocument] = try await business.documents.messages(
            numbered: number, of: account)
        if let other = found.first(where: {
            $0.sale.number?.lowercased() == number.lowercased()
        }) {
            input.invalid.problems[.invoiceNumber] = Phrase(
                "An invoice or a credit note of sale {number} has this number.",
                ["number": other.header.thread.urlText])
        } else if let unread = found.first(where: {
            $0.status == .unavailable && !$0.isLost && !$0.header.withdrawn
        }) {
            input.invalid.problems[.invoiceNumber] = Phrase(
                "Document {number} is unavailable, and may have this number. Wait, or withdraw it.",
                ["number": unread.header.number.urlText])
        }
        return number
    }

    func addInvoice(
        _ draft: SaleDocument, due: Timestamp, as type: MessageType = .invoice, in deal: Deal,
        _ input: inout RequestReader
    ) async throws {
        var invoice: SaleDocument = draft
        invoice.number = try await unusedNumber(&input)
        invoice.address = input.words(.address, isRequired: true)
        invoice.bank = input.words(.bank, isRequired: true)
        invoice.taxRate = input.decimal(.taxRate, places: 2, in: Invoice.taxRates) ?? 0
        invoice.taxNote = input.words(.taxNote, limit: 500)
        invoice.due = due
        invoice.billing = deal.request.sale.billing
        invoice.order = deal.request.sale.order
        try await add(type, invoice, about: deal.request, in: deal, &input)
    }

    func invoice(_ deal: Deal, _ input: inout RequestReader) async throws -> Summary {
        try requireOwnDocuments(in: deal)
        guard input.text(.deposit) == nil else { return try await deposit(deal, &input) }
        let faults: Set<Standing.Verdict> =
            deal.sale?.status.isOpen == true ? [.frozen, .doubted] : [.doubted]
        if let doubt = try await sales.doubt(about: deal, refusing: faults) {
            throw ClientFailure.refused(doubt)
        }
        guard let draft = try await sales.draft(for: deal, sales.deliveries(of: deal)) else {
            throw ClientFailure.refused(Phrase("There is nothing to invoice now."))
        }
        var due: Timestamp = dueDate(&input)
        if input.text(.paymentDays) == nil, let payBy = deal.sale?.payBy,
            CivilDay(payBy) > max(CivilDay(now), deal.day(at: now))
        {
            due = payBy
        }
        try await addInvoice(draft, due: due, in: deal, &input)
        return Summary(Phrase("The invoice is sent."))
    }

    private func deposit(_ deal: Deal, _ input: inout RequestReader) async throws -> Summary {
        guard deal.stage == .agreed, let terms = deal.terms, let cost = terms.total else {
            throw InvalidRequest([
                .deposit: Phrase("Only an agreed sale of future energy takes a deposit.")
            ])
        }
        guard !deal.invoices.contains(where: \.isOpen) else {
            throw InvalidRequest([.deposit: Phrase("An invoice is still open.")])
        }
        let state: ForwardState? = try await forwardState(of: deal)
        if state?.hasLostDevices == true { throw InvalidRequest([.deposit: Sales.lostDevices]) }
        guard state?.isSuspended != true else {
            throw InvalidRequest([.deposit: Phrase("The devices of this sale are suspended.")])
        }
        let rate: UInt64 = input.decimal(.taxRate, places: 2, in: Invoice.taxRates) ?? 0
        let whole: Int128 = Invoice.total(of: cost, taxRate: rate).minor
        let limit: Money = Money(max(0, whole - deal.account.held.minor), terms.currency)
        let amount: Money = try input.amount(
            .deposit, upTo: limit,
            else: Phrase("Only {amount} of the order is not paid yet.", ["amount": limit]))
        let due: Timestamp = dueDate(&input)
        var draft: SaleDocument = .init(terms.withoutDevices)
        draft.amount = amount.minor
        try await addInvoice(draft, due: due, as: .deposit, in: deal, &input)
        return Summary(
            Phrase("The request for a deposit of {amount} is sent.", ["amount": amount]))
    }
}
