import Client
import Ledger
import LedgerSchema
import Localization
package import Primitives
import SwiftProtobuf
import Wire

/// The seller's answers, and the settlement.
extension Business {
    package func deal(_ number: LogIndex) async throws -> Deal {
        guard let deal = Deal(try await thread(number), at: now) else {
            throw UnreadableDocument(.unknown)
        }
        return try await client.holdingInvoices(of: [deal])[0]
    }

    /// All of the account's purchases and sales, newest first.
    package func deals() async throws -> [Deal] {
        var (all, cursor): ([Deal], String?) = ([], nil)
        repeat {
            let page = try await threads(of: .request, after: cursor)
            all += page.threads.compactMap { Deal($0, at: now) }
            cursor = page.next
        } while cursor != nil
        return try await client.holdingInvoices(of: all)
    }

    func deal(_ input: inout RequestReader, as party: KeyPath<Deal, AccountID>) async throws -> Deal
    {
        let deal: Deal = try await deal(input.subject(.sale))
        guard deal[keyPath: party] == account else {
            throw ClientFailure.refused(Phrase("This step is the other party’s."))
        }
        guard deal.request.status == .found else { throw UnreadableDocument(deal.request) }
        return deal
    }

    /// Terms are accepted by their own number, so that newer ones cannot be slipped in.
    ///
    /// - Parameter isOnly: whether the caller can mean no others. The sale's number does then.
    func requireNamed(
        _ terms: OpenedDocument, in deal: Deal, isOnly: Bool, _ input: inout RequestReader
    ) throws {
        let named: LogIndex = try input.subject(.sale)
        if named == terms.header.number || isOnly && named == deal.thread.number { return }
        throw ClientFailure.refused(
            Phrase("There are newer terms. Check them first."),
            advice: "They are document \(terms.header.number.rawValue): give that number.")
    }

    /// Uploads a message to the other party.
    func upload(
        _ type: MessageType, _ contents: SaleDocument = SaleDocument(),
        about subject: OpenedDocument? = nil,
        in deal: Deal, _ input: inout RequestReader, files: [DocumentFile] = []
    ) async throws -> AnyAction {
        var message: SaleDocument = contents
        message.type = type
        message.refers = subject?.header.number
        message.note = input.words(.note, isRequired: type == .note)
        try input.invalid.check()
        if type.isDated { message.utcOffset = try await utcOffset() }
        message.statesPayments = account == deal.seller
        message.sawPaid = deal.stage == .paid
        message.sawClosed = deal.sale?.closed != nil
        return try await upload(
            .message, message.fields, files: files, to: [deal.buyer, deal.seller],
            in: deal.thread.number)
    }

    func message(_ input: inout RequestReader, _ files: [DocumentFile]) async throws -> Outcome {
        let deal: Deal = try await deal(input.subject(.sale))
        return Outcome(
            number: try await submit(upload(.note, in: deal, &input, files: files)),
            message: Phrase("The message is sent."))
    }

    func counter(_ input: inout RequestReader) async throws -> Outcome {
        let deal: Deal = try await deal(&input, as: \.seller)
        guard deal.isNegotiating || deal.stage == .expired, var terms = deal.terms else {
            throw deal.wrongStage
        }
        let prices: [String] = input.parts(.price, count: terms.lines.count)
        let amounts: [String] = input.parts(.kilowattHours, count: terms.lines.count)
        var counts: [UInt64] = terms.lines.map(\.kilowattHours)
        for (index, line) in terms.lines.enumerated() {
            terms.lines[index].price =
                input.price(in: terms.currency, part: prices[index]) ?? line.price
            // A reservation's target cannot change.
            let bounds: ClosedRange<UInt64> =
                deal.isForward
                ? counts[index]...counts[index] : 0...SaleTerms.kilowattHours.upperBound
            counts[index] =
                input.decimal(.kilowattHours, part: amounts[index], in: bounds) ?? counts[index]
        }
        terms = terms.with(kilowattHours: counts)
        if let problem = terms.lines.compactMap(\.fractionProblem).first {
            input.invalid.problems[.kilowattHours] = problem
        }
        try input.invalid.check()
        guard terms.total != nil else { throw InvalidRequest([.price: Phrase("Enter a number.")]) }
        guard !terms.lines.isEmpty else {
            throw InvalidRequest([.kilowattHours: Phrase("Enter a number above 0.")])
        }
        if !deal.isForward {
            input.invalid.problems[.kilowattHours] = try await allocate(terms, of: account).obstacle
        }
        let offer: AnyAction = try await upload(
            .counter, SaleDocument(terms.withoutDevices), about: deal.request, in: deal, &input)
        return Outcome(
            number: try await submit(offer),
            message: Phrase(sentences: [Phrase("The counter-offer is sent."), terms.sentence]))
    }

    func accept(_ input: inout RequestReader, _ files: [DocumentFile]) async throws -> Outcome {
        let deal: Deal = try await deal(&input, as: \.seller)
        if let escrow = deal.sale, escrow.status.isOpen, deal.invoices.isEmpty {
            // An interrupted acceptance lacks only its invoice.
            let sent: Outcome = try await invoice(&input, files)
            return Outcome(number: escrow.entry, message: sent.message)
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
        try await requireNoDebt()
        if deal.stage != .agreed { try await requireMarkedBundles(in: terms) }
        if deal.isForward { return try await acceptForward(deal, state, &input) }

        let found: Allocation = try await allocateForEscrow(terms)
        let due: Timestamp = dueDate(&input)
        var draft: SaleDocument = .init(terms.withoutDevices)
        if found.lines.count > 1 { draft.serials = found.lines }
        if terms.hasIRECs { draft.irecs = try await IRECNumbers(of: found.ranges, client).text }
        draft.producers = try await producers(of: found.lines, in: terms)
        // Uploaded first, so that an invalid invoice or a full quota locks nothing.
        let invoice: AnyAction = try await uploadInvoice(draft, due: due, in: deal, &input, files)
        var sale: ProtoOpenSale = ProtoOpenSale()
        (sale.request, sale.buyer) = (deal.request.header.number.rawValue, deal.buyer.rawValue)
        (sale.ranges, sale.payBy) = (found.ranges.map { ProtoRange($0) }, due.rawValue)
        let entry: LogIndex = try await Signer.repeatable {
            try await open(sale, gathering: terms.bundled(found.lines))
        }
        do { try await submit(numbered: invoice, &input) } catch let invalid as InvalidRequest {
            // A colleague has used the number since the first check.
            let next = Phrase(
                "The certificates are in escrow. Send the invoice with another number.")
            throw ClientFailure.refused(
                Phrase(sentences: Array(invalid.problems.values) + [next]),
                advice: "Use drec sale invoice \(deal.thread.number.urlText).")
        }
        var news: [Phrase] = [Phrase("The certificates are in escrow, and the invoice is sent.")]
        news += found.warnings
        if deal.stage == .countered {
            news += [
                Phrase("The buyer’s terms apply, and not your counter-offer."), terms.sentence,
            ]
        }
        return Outcome(number: entry, message: Phrase(sentences: news))
    }

    private func allocateForEscrow(_ terms: SaleTerms) async throws -> Allocation {
        let found: Allocation = try await allocate(terms, of: account)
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

    /// The ledger refuses the sale too, but only after the buyer would have had its acceptance.
    private func requireNoDebt() async throws {
        let recalls: [V1.Recall] = try await client.all(.recalls(producer: account))
        let owed: UInt64 = recalls.reduce(0) { $0 + $1.owedKilowattHours }
        if owed == 0, let end = recalls.compactMap(\.restrictsUntil).max() {
            throw ClientFailure.refused(
                FailureReason(
                    .replacementsOwed,
                    Phrase("Unless it is confirmed, this ends {time} (UTC).", ["time": end])))
        }
        guard owed > 0 else { return }
        throw ClientFailure.refused(
            FailureReason(
                .replacementsOwed,
                Phrase("You owe {amount} kWh for recalled certificates", ["amount": owed])))
    }

    /// Repeating it commits the devices that are still missing.
    private func acceptForward(_ deal: Deal, _ state: ForwardState?, _ input: inout RequestReader)
        async throws -> Outcome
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
        let commits: Bool = !waits && state.open.count > 0
        if commits { try await requireNoRecall(against: state) }
        if deal.stage != .agreed || !acceptance.clients.isEmpty {
            let message: AnyAction = try await upload(
                .accepted, acceptance, about: deal.request, in: deal, &input)
            try await Signer.repeatable(if: commits) { try await submit(message) }
        }
        guard commits else {
            return Outcome(number: deal.thread.number, message: Phrase("The terms are accepted."))
        }
        try await answer(state, declines: false)
        return Outcome(
            number: deal.thread.number,
            message: Phrase("The devices’ energy now goes to the buyer."))
    }

    /// The ledger would refuse the devices only after the acceptance is sent.
    private func requireNoRecall(against state: ForwardState) async throws {
        for (owner, devices) in state.openByOwner.sorted(by: { $0.key < $1.key })
        where devices.count > 0 {
            let recalls: [V1.Recall] = try await client.all(.recalls(producer: owner))
            guard !recalls.isEmpty else { continue }
            let restricting: [LogIndex] = recalls.filter {
                $0.owedKilowattHours > 0 || $0.restrictsUntil != nil
            }.map(\.entry)
            let pausing: [LogIndex] = try await client.pausingRecalls(of: owner, among: devices)
            guard let recall = (restricting + pausing).first else { continue }
            throw ClientFailure.refused(
                FailureReason(
                    .replacementsOwed,
                    Phrase(
                        "Recall {number} against {account} concerns devices of this sale.",
                        ["number": recall.urlText, "account": owner.description])))
        }
    }

    private func answer(_ state: ForwardState, declines: Bool) async throws {
        var left: [AccountID: DeviceRanges] = state.openByOwner.filter { $1.count > 0 }
        while let (owner, devices) = left.popFirst() {
            try await Signer.repeatable(if: declines || !left.isEmpty) {
                try await ReservationAnswers(signer(for: owner), channel: channel).answer(
                    state.reservation.entry, devices, declined: declines)
            }
        }
    }

    /// Needs no contents, so it works at any node and for the initiative.
    func settle(_ step: ProtoSaleStep, _ input: inout RequestReader) async throws -> Outcome {
        let number: LogIndex = try input.subject(.sale)
        let sales: [V1.Sale] = try await client.first(.threads([number]))?.sales ?? []
        let found: V1.Sale? = sales.first { $0.entry == number } ?? sales.first
        if step == .paid, found?.status.isOpen != true,
            let deal = try await readableDeal(number), deal.buyer == account,
            deal.takesPaymentReport
        {
            return try await reportPayment(in: deal, &input)
        }
        guard let sale = found else {
            let deal: Deal = try await deal(number)
            guard step == .cancel, deal.isNegotiating else { throw deal.wrongStage }
            return try await endNegotiation(deal, &input)
        }
        if step == .cancel, sale.seller == account, sale.status.isOpen {
            let deal: Deal = try await deal(number)
            try requireOwnDocuments(in: deal)
            if let obstacle = deal.cancellationObstacle(at: now) {
                throw ClientFailure.refused(obstacle)
            }
        }
        if step == .deliver, sale.seller == account, sale.status == .unpaid {
            try await keepInvoiceOpen(in: number)
        }
        try await decide(
            .settleSale(.with { ($0.sale, $0.step) = (sale.entry.rawValue, step) }),
            explainingIn: [sale.buyer, sale.seller].contains(account) ? sale.request : nil, &input)
        let message: Phrase =
            switch step {
            case .paid: Phrase("Marked as paid. The seller delivers when the money has arrived.")
            case .deliver: await deliveryResult(of: number)
            default: Phrase("The sale is cancelled. Arrange any refund directly.")
            }
        return Outcome(number: sale.entry, message: message)
    }

    /// A forward request's reservation ends first, so that no open reservation is left behind.
    private func endNegotiation(_ deal: Deal, _ input: inout RequestReader) async throws -> Outcome
    {
        let state: ForwardState? = try await forwardState(of: deal)
        if state?.isDelivering == true {
            throw ClientFailure.refused(
                Phrase("Devices are already committed, so the seller has to accept the terms."))
        }
        if account == deal.buyer {
            var steps: [AnyAction] = []
            if let reservation = state?.reservation, reservation.end > max(now, reservation.start) {
                steps.append(ending(reservation.entry, releasing: nil))
            }
            if input.text(.note) != nil { steps.append(try await upload(.note, in: deal, &input)) }
            try await Signer.repeatable { try await submit(inTurn: steps) }
            return try await withdraw(deal.request.header)
        }
        if let state, state.open.count > 0, state.reservation.end > now {
            try await answer(state, declines: true)
        }
        return Outcome(
            number: try await submit(upload(.declined, about: deal.request, in: deal, &input)),
            message: Phrase("The request is declined."))
    }

    func release(_ input: inout RequestReader) async throws -> Outcome {
        let (entry, devices) = (try input.subject(.reservation), input.devices())
        try await decide(ending(entry, releasing: devices), explainingIn: nil, &input)
        return Outcome(number: entry, message: Phrase("The devices are released."))
    }

    private func ending(_ reservation: LogIndex, releasing devices: DeviceRanges?) -> AnyAction {
        var action: ProtoChangeReservation = ProtoChangeReservation()
        action.reservation = reservation.rawValue
        if let devices { action.release = devices.messages } else { action.end = now.rawValue }
        return .changeReservation(action)
    }
}

extension Deal {
    var wrongStage: ClientFailure {
        .refused(
            Phrase(
                "This step is not possible now. The sale’s status is: {status}.",
                ["status": stage.phrase]))
    }
}

extension RequestReader {
    /// One value for each line of a request; all are empty if the field is.
    fileprivate mutating func parts(_ field: RequestField, count: Int) -> [String] {
        let parts: [String]? = optional(
            field, Phrase("Give one value for each item, separated by semicolons.")
        ) {
            let parts: [Substring] = $0.split(separator: ";", omittingEmptySubsequences: false)
            return parts.count == count ? parts.map { String($0) } : nil
        }
        return parts ?? Array(repeating: "", count: count)
    }
}
