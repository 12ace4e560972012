import Client
import Ledger
import LedgerSchema
import Localization
import Primitives
import Wire

/// The seller's credit notes, receipts and refunds.
extension SaleSteps {
    /// A document that cannot be reached may be an entry. Withdrawing it declares it lost.
    func requireOwnDocuments(in deal: Deal) throws {
        let isMissing: Bool = deal.thread.documents.contains {
            $0.status == .unavailable && $0.header.author == account && !$0.header.withdrawn
        }
        guard isMissing else { return }
        throw ClientFailure.refused(
            Phrase("One of your documents is unavailable. If it is lost, withdraw it first."))
    }

    /// - Parameter usual: the invoice if the request names none.
    private func named(among invoices: [Invoice], or usual: Invoice?, _ input: inout RequestReader)
        throws -> Invoice
    {
        let number: LogIndex? = input.number(.invoice)
        let found: Invoice? =
            number == nil ? usual : invoices.first { $0.document.header.number == number }
        guard let found else {
            throw InvalidRequest([.invoice: Phrase("This sale has no such open invoice.")])
        }
        return found
    }

    func credit(_ deal: Deal, _ input: inout RequestReader) async throws -> Summary {
        try requireOwnDocuments(in: deal)
        let candidates: [Invoice] = deal.invoices.filter { !$0.isCredited }
        let invoice: Invoice = try named(among: candidates, or: candidates.last, &input)
        var message: SaleDocument = .init()
        message.number = try await unusedNumber(&input)
        var amount: Money = invoice.creditable
        if input.text(.amount) != nil {
            try await requireNoExcess(in: deal)
            amount = try input.amount(
                .amount, upTo: amount,
                else: Phrase("Only {amount} of this invoice can be credited.", ["amount": amount]))
            message.amount = amount.minor
        }
        try await add(.credit, message, about: invoice.document, in: deal, &input)
        return Summary(Phrase("The credit note for {amount} is sent.", ["amount": amount]))
    }

    /// A forward sale deducts withdrawn energy by itself, so a credit would return it twice.
    private func requireNoExcess(in deal: Deal) async throws {
        guard deal.isForward else { return }
        let delivered: UInt64 = try await sales.deliveries(of: deal).reduce(0) { $0 + $1.wattHours }
        guard deal.invoicedWattHours > delivered else { return }
        throw ClientFailure.refused(
            Phrase(
                """
                More energy is invoiced than delivered, and the next invoice deducts it. To settle \
                it now, credit the whole invoice and send a new one.
                """))
    }

    /// Also marks an unpaid escrow as paid, which binds the seller.
    func receipt(_ deal: Deal, _ input: inout RequestReader) async throws -> Summary {
        try requireOwnDocuments(in: deal)
        let books: SaleAccount = deal.account
        let stated: Money? = input.money(.amount, in: books.currency)
        var message: SaleDocument = .init()
        message.bankDay = bankDay(in: deal, &input)
        try input.invalid.check()
        let unpaid: V1.Sale? = deal.stage == .unpaid ? deal.sale : nil
        let amount: Money
        if unpaid != nil, let last = books.entries.last, let sent = last.document,
            sent.sale.bindsSeller, stated == last.total || stated == nil && books.payable.isEmpty
        {
            // Rules 10 can leave a receipt without its mark.
            plan.result = .entry(sent.header.number)
            amount = last.total
        } else {
            let invoice: Invoice = try paidInvoice(in: deal, stated, &input)
            amount = stated ?? invoice.balance
            let type: MessageType = amount == invoice.balance ? .receipt : .payment
            if type == .payment { message.amount = amount.minor }
            message.bindsSeller = unpaid != nil
            plan.result = .step(
                try await add(type, message, about: invoice.document, in: deal, &input))
        }
        if let unpaid { add(.paid, to: unpaid) }
        return Summary(Phrase("{amount} is recorded as received.", ["amount": amount]))
    }

    private func paidInvoice(in deal: Deal, _ amount: Money?, _ input: inout RequestReader) throws
        -> Invoice
    {
        let open: [Invoice] = deal.account.payable
        guard let amount else { return try named(among: open, or: open.last, &input) }
        let limit: Money = deal.account.receivable
        let isOverpaid: Bool = input.flag(.overpaid) ?? false
        try input.invalid.check()
        guard amount.minor <= limit.minor || isOverpaid else {
            throw InvalidRequest([
                .amount: Phrase("Only {amount} is left to pay.", ["amount": limit]),
                .overpaid: Phrase("Confirm this if the amount is right."),
            ])
        }
        // A transfer can cross a credit note or a cancellation, and then has no open invoice.
        let latest: [Invoice] = [deal.account.latestRequest].compactMap(\.self)
        let candidates: [Invoice] = open.isEmpty ? latest : open
        let likely: Invoice? = candidates.first { $0.balance == amount } ?? candidates.first
        return try named(among: candidates, or: likely, &input)
    }

    func refund(_ deal: Deal, _ input: inout RequestReader) async throws -> Summary {
        try requireOwnDocuments(in: deal)
        let held: Money = deal.account.held
        var message: SaleDocument = .init()
        message.bankDay = bankDay(in: deal, &input)
        var amount: Money = deal.account.surplus
        if input.text(.amount) != nil || amount.minor == 0 {
            amount = try input.amount(
                .amount, upTo: held,
                else: Phrase("Only {amount} was received and not refunded.", ["amount": held]))
        }
        message.amount = amount.minor
        try await add(.refund, message, in: deal, &input)
        return Summary(Phrase("The refund of {amount} is recorded.", ["amount": amount]))
    }

    private func bankDay(in deal: Deal, _ input: inout RequestReader) -> CivilDay? {
        guard input.text(.day) != nil, let time = input.day(.day) else { return nil }
        let first: CivilDay = deal.day(at: deal.thread.first.header.time)
        let last: CivilDay = max(CivilDay(now), deal.day(at: now))
        if CivilDay(time) < first || CivilDay(time) > last {
            input.invalid.problems[.day] = Phrase(
                "Enter a day from {first} to {last}.", ["first": first, "last": last])
        }
        return CivilDay(time)
    }
}
