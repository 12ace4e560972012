import Client
import Ledger
import LedgerSchema
import Localization
import Primitives
import Wire

/// The end of a sale or of its negotiation.
extension SaleSteps {
    func add(_ step: ProtoSaleStep, to sale: V1.Sale) {
        var action: ProtoSettleSale = .init()
        action.sale = sale.entry.rawValue
        action.step = step
        plan.add(.settleSale(action))
    }

    /// Needs no contents, so it works at any node and for the initiative.
    ///
    /// - Parameter deal: nil if this account cannot read it.
    func settle(_ step: ProtoSaleStep, _ deal: Deal?, _ input: inout RequestReader) async throws
        -> Summary
    {
        let number: LogIndex = try input.subject(.sale)
        var all: [V1.Sale] = deal?.thread.sales ?? []
        if deal == nil { all = try await client.first(.threads([number]))?.sales ?? [] }
        let found: V1.Sale? = all.first { $0.entry == number } ?? all.first
        if step == .paid, found?.status.isOpen != true, let deal, deal.buyer == account,
            deal.takesPaymentReport
        {
            return try await reportPayment(in: deal, &input)
        }
        guard let sale = found else {
            let deal: Deal = try await sales.deal(number)
            guard step == .cancel, deal.isNegotiating else { throw deal.wrongStage }
            return try await endNegotiation(deal, &input)
        }
        if step == .cancel, sale.seller == account, sale.status.isOpen {
            let deal: Deal = try await sales.deal(number)
            try requireOwnDocuments(in: deal)
            if let obstacle = deal.cancellationObstacle(at: now) {
                throw ClientFailure.refused(obstacle)
            }
        }
        let isParty: Bool = [sale.buyer, sale.seller].contains(account)
        let reason: DocumentDraft? = try await reason(in: isParty ? sale.request : nil, &input)
        var message: Phrase =
            step == .paid
            ? Phrase("Marked as paid. The seller delivers when the money has arrived.")
            : Phrase("The sale is cancelled. Arrange any refund directly.")
        if step == .deliver { message = try await prepareDelivery(of: sale, in: deal) }
        add(step, to: sale)
        if let reason { try plan.add(reason) }
        plan.result = .entry(sale.entry)
        return Summary(message)
    }

    /// - Parameter usual: the thread for the reason, unless the request names another.
    func reason(in usual: LogIndex?, _ input: inout RequestReader) async throws
        -> DocumentDraft?
    {
        let note: String = input.words(.note)
        let thread: LogIndex? = input.number(.thread) ?? usual
        if !note.isEmpty, thread == nil { input.require(.thread) }
        try input.invalid.check()
        guard !note.isEmpty, let thread else { return nil }
        return try await replyDraft(["note": note], to: thread)
    }

    /// Sets the consequences, and returns the message for afterwards.
    private func prepareDelivery(of sale: V1.Sale, in deal: Deal?) async throws -> Phrase {
        let names: AccountNames = try await client.names(of: [sale.buyer])
        let delivery = Phrase(
            "You deliver {amount} kWh to {name} ({id}).",
            [
                "amount": sale.kilowattHours, "name": PhraseValue.user(names[sale.buyer]),
                "id": sale.buyer.description,
            ])
        let delivered = Phrase("The certificates are delivered.")
        plan.consequences = delivery
        guard let deal else { return delivered }
        // The books take the delivery for a payment while all of the seller's messages are from an
        // earlier release. One message from this release prevents that.
        if sale.seller == account, sale.status == .unpaid, !deal.account.statesPayments,
            deal.thread.documents.contains(where: { $0.header.author == account })
        {
            var noFields: RequestReader = .init { _ in nil }
            try await add(.unpaidDelivery, in: deal, &noFields)
        }
        let sums: [Phrase] = deal.validInvoices.map {
            $0.creditNotes.isEmpty
                ? Phrase("The invoice is for {sum}.", ["sum": $0.total])
                : Phrase("After credit notes, the invoice is for {sum}.", ["sum": $0.creditable])
        }
        let open: Money = deal.account.receivable(afterDeliveryOf: sale)
        let reported: Money = .init(deal.account.receivable.minor - open.minor, open.currency)
        let booking = Phrase(
            "This records {amount} as received, since the buyer says it has paid.",
            ["amount": reported])
        let rest: [Phrase] =
            open.minor > 0
            ? [Phrase("{amount} stays open until its payment is recorded.", ["amount": open])] : []
        plan.consequences = Phrase(
            sentences: [delivery] + sums + (reported.minor > 0 ? [booking] : []) + rest)
        return Phrase(sentences: [delivered] + rest)
    }

    /// The seller's books wait for its own receipt, since the buyer has the certificates already.
    private func reportPayment(in deal: Deal, _ input: inout RequestReader) async throws -> Summary
    {
        guard !deal.isReportedPaid else {
            throw ClientFailure.refused(Phrase("You have already reported this payment."))
        }
        try await add(.paid, in: deal, &input)
        return Summary(Phrase("Marked as paid. The seller records the money when it has arrived."))
    }

    /// A forward request's reservation ends with it.
    private func endNegotiation(_ deal: Deal, _ input: inout RequestReader) async throws -> Summary
    {
        let state: ForwardState? = try await forwardState(of: deal)
        if state?.isDelivering == true {
            throw ClientFailure.refused(
                Phrase("Devices are already committed, so the seller has to accept the terms."))
        }
        guard account == deal.buyer else {
            plan.result = .step(try await add(.declined, about: deal.request, in: deal, &input))
            return try await answer(state, declining: true)
        }
        if let reservation = state?.reservation, reservation.end > max(now, reservation.start) {
            plan.add(
                ReservationChange(of: reservation.entry, end: ReservationChange.immediately).action)
        }
        let hasWritten: Bool = plan.earlierActions.contains {
            if case .commitDocument = $0 { true } else { false }
        }
        if input.text(.note) != nil, !hasWritten { try await add(.note, in: deal, &input) }
        return DocumentSteps(business: business, plan: plan).withdraw(deal.request.header)
    }

    func release(_ input: inout RequestReader) async throws -> Summary {
        let entry: LogIndex = try input.subject(.reservation)
        let devices: DeviceRanges? = input.devices()
        let reason: DocumentDraft? = try await reason(in: nil, &input)
        let end: Timestamp? = devices == nil ? ReservationChange.immediately : nil
        plan.add(ReservationChange(of: entry, releasing: devices, end: end).action)
        if let reason { try plan.add(reason) }
        plan.result = .entry(entry)
        return Summary(Phrase("The devices are released."))
    }
}
