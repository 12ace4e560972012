import Client
import Ledger
import LedgerSchema
import Localization
import Primitives
import Wire

/// The seller's acceptance: an escrow with its invoice, or the devices of future energy.
extension SaleSteps {
    func accept(_ deal: Deal, _ input: inout RequestReader) async throws -> Summary {
        if let escrow = deal.sale, escrow.status.isOpen, deal.invoices.isEmpty {
            // Rules 10 can leave an escrow without its invoice.
            plan.result = .entry(escrow.entry)
            return try await invoice(deal, &input)
        }
        let state: ForwardState? = try await forwardState(of: deal)
        // Energy that already goes to the buyer must be invoiced, whatever became of the request.
        guard deal.isNegotiating || deal.stage == .agreed || state?.isDelivering == true,
            let terms = deal.terms
        else { throw deal.wrongStage }
        try requireNamed(deal.request, in: deal, isOnly: deal.hasSellersTerms, &input)
        guard terms.total != nil else {
            throw ClientFailure.refused(
                Phrase("The buyer asks for your price. Send a counter-offer."))
        }
        if deal.stage != .agreed { try await sales.requireMarkedBundles(in: terms) }
        if deal.isForward { return try await acceptForward(deal, state, &input) }
        return try await openEscrow(for: terms, in: deal, &input)
    }

    private func openEscrow(for terms: SaleTerms, in deal: Deal, _ input: inout RequestReader)
        async throws -> Summary
    {
        let found: Allocation = try await allocateForEscrow(terms)
        let due: Timestamp = dueDate(&input)
        var draft: SaleDocument = .init(terms.withoutDevices)
        if found.lines.count > 1 { draft.serials = found.lines }
        if terms.hasIRECs { draft.irecs = try await IRECNumbers(of: found.ranges, client).text }
        draft.producers = try await sales.producers(of: found.lines, in: terms)
        var sale: ProtoOpenSale = .init()
        sale.request = deal.request.header.number.rawValue
        sale.buyer = deal.buyer.rawValue
        sale.ranges = found.ranges.map { ProtoRange($0) }
        sale.payBy = due.rawValue
        try await gather(terms.bundled(found.lines))
        plan.result = .step(plan.add(.openSale(sale)))
        try await addInvoice(draft, due: due, in: deal, &input)
        var news: [Phrase] = [Phrase("The certificates are in escrow, and the invoice is sent.")]
        news += found.warnings
        if deal.stage == .countered {
            news += [
                Phrase("The buyer’s terms apply, and not your counter-offer."), terms.sentence,
            ]
        }
        return Summary(Phrase(sentences: news))
    }

    private func allocateForEscrow(_ terms: SaleTerms) async throws -> Allocation {
        let found: Allocation = try await sales.allocate(terms, of: account)
        if let obstacle = found.obstacle {
            let advice = Phrase(
                "Offer {amount} kWh in a counter-offer.", ["amount": found.possible.reduce(0, +)])
            throw ClientFailure.refused(
                Phrase(sentences: [obstacle] + (found.ranges.isEmpty ? [] : [advice])))
        }
        if let missing = found.missingIRECs {
            throw ClientFailure.refused(
                missing, advice: "drec registry due --owner \(account) shows the next step.")
        }
        return found
    }

    /// A reservation's energy is invoiced in one sale only: the first whose request names it.
    func forwardState(of deal: Deal) async throws -> ForwardState? {
        guard let state = try await sales.forwardState(of: deal) else { return nil }
        plan.require(unchanged: .thread(deal.thread.number))
        plan.require(unchanged: .reservation(state.reservation.entry))
        guard deal.stage != .agreed else { return state }
        return try await sales.sale(of: state.reservation) == deal.thread.number ? state : nil
    }

    /// Accepting an agreed sale again commits the devices that are still open.
    private func acceptForward(_ deal: Deal, _ state: ForwardState?, _ input: inout RequestReader)
        async throws -> Summary
    {
        let waits: Bool = input.flag(.afterDeposit) ?? false
        try input.invalid.check()
        guard let state else {
            throw ClientFailure.refused(Phrase("The reservation does not match the request."))
        }
        guard state.open.count > 0 || state.committed > 0 && deal.stage != .agreed else {
            throw ClientFailure.refused(Phrase("No device is left to commit for this period."))
        }
        var acceptance: SaleDocument = .init()
        acceptance.clients = Set(state.openByOwner.keys).subtracting(deal.producers).sorted()
        if deal.stage != .agreed || !acceptance.clients.isEmpty {
            try await add(.accepted, acceptance, about: deal.request, in: deal, &input)
        }
        plan.result = .entry(deal.thread.number)
        // No deposit is asked for devices that the ledger would refuse.
        if waits { _ = try await plan.tried(with: answers(in: state, declining: false)) }
        guard !waits, state.open.count > 0 else {
            return Summary(Phrase("The terms are accepted."))
        }
        return try await answer(state, declining: false)
    }

    /// Commits or declines the open devices, each in its owner's name.
    func answer(_ state: ForwardState?, declining: Bool) async throws -> Summary {
        if let state, !declining || state.reservation.end > now {
            try await plan.add(asManyAsFit: answers(in: state, declining: declining))
        }
        return Summary(
            declining
                ? Phrase("The request is declined.")
                : Phrase("The devices’ energy now goes to the buyer."))
    }

    private func answers(in state: ForwardState, declining: Bool) -> [Plan.Candidate] {
        let answered: DeviceRanges = ReservationAnswers.devices(answeredIn: plan.earlier)
        return state.openByOwner.sorted { $0.key < $1.key }.flatMap { owner, devices in
            ReservationAnswers(signer(for: owner)).steps(
                for: devices.removing(answered), of: state.reservation.entry, declined: declining)
        }
    }
}
