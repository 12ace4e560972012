import Client
import Intake
import Ledger
import LedgerSchema
import Localization
import Primitives
import Wire

/// Plans the steps of a sale that has been requested.
///
/// Each step writes to the sale's thread, so it applies only if the sale is still as it was read.
struct SaleSteps: Planner {
    let business: Business
    let plan: Plan
    let files: [DocumentFile]

    var sales: Sales { business.sales }

    /// - Parameter known: the sale, if the caller has read it already.
    func deal(
        _ input: inout RequestReader, as party: KeyPath<Deal, AccountID>, read known: Deal? = nil
    ) async throws -> Deal {
        let deal: Deal = if let known { known } else { try await sales.deal(input.subject(.sale)) }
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

    /// Adds a message to the other party.
    @discardableResult
    func add(
        _ type: MessageType, _ contents: SaleDocument = SaleDocument(),
        about subject: OpenedDocument? = nil, in deal: Deal, _ input: inout RequestReader
    ) async throws -> Plan.Step {
        var message: SaleDocument = contents
        message.type = type
        message.refers = subject?.header.number
        message.note = input.words(.note, isRequired: type == .note)
        try input.invalid.check()
        if type.isDated { message.utcOffset = try await utcOffset() }
        message.statesPayments = account == deal.seller
        message.sawPaid = deal.stage == .paid
        message.sawClosed = deal.sale?.closed != nil
        return try plan.add(
            DocumentDraft(
                .message, message.fields, files: files.map(\.attached),
                readers: [deal.buyer, deal.seller], thread: deal.thread.number))
    }

    /// The clocks of the account's country; near its first device if the country has several.
    private func utcOffset() async throws -> Int {
        let country: CountryCode = try await client.get(.account(account)).country
        let device: V1.Device? = try await client.first(.devices(owner: account, country: country))
        let name: String? = Zone.name(
            in: "\(country)", near: device.map { ($0.latitudeHundredths, $0.longitudeHundredths) })
        return name.flatMap { Zone($0) }?.offset(at: Int(clamping: now.rawValue)) ?? 0
    }

    func message(_ input: inout RequestReader) async throws -> Summary {
        try await add(.note, in: sales.deal(input.subject(.sale)), &input)
        return Summary(Phrase("The message is sent."))
    }

    func counter(_ input: inout RequestReader) async throws -> Summary {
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
            input.invalid.problems[.kilowattHours] = try await sales.allocate(terms, of: account)
                .obstacle
        }
        try await add(
            .counter, SaleDocument(terms.withoutDevices), about: deal.request, in: deal, &input)
        return Summary(Phrase(sentences: [Phrase("The counter-offer is sent."), terms.sentence]))
    }

    /// Withdraws the old request, so that the seller can never accept both.
    func agree(_ input: inout RequestReader) async throws -> Summary {
        let deal: Deal = try await deal(&input, as: \.buyer)
        guard let offer = deal.counterOffer, let answer = deal.answer else { throw deal.wrongStage }
        try requireNamed(answer, in: deal, isOnly: deal.counterOffers.count == 1, &input)
        let order: String = input.words(.orderNumber, limit: Sales.numberLength)
        try input.invalid.check()
        var agreed: SaleDocument = .init(offer)
        agreed.billing = deal.request.sale.billing
        agreed.order = order.isEmpty ? deal.request.sale.order : order
        if !deal.request.header.withdrawn { plan.add(.withdrawal(of: deal.request.header)) }
        try plan.add(
            DocumentDraft(
                .request, agreed.fields, readers: [deal.seller], thread: deal.thread.number))
        return Summary(
            Phrase(sentences: [Phrase("You have agreed to the terms."), offer.sentence]))
    }

    /// Asks for the devices that have joined the page. The seller commits them by accepting again.
    func extend(_ input: inout RequestReader) async throws -> Summary {
        let deal: Deal = try await deal(&input, as: \.buyer)
        guard deal.stage == .agreed, let terms = deal.terms, let entry = terms.reservation else {
            throw deal.wrongStage
        }
        let reservation: V1.Reservation = try await client.get(.reservation(entry))
        let new: DeviceRanges =
            try await sales.devices(forSaleIn: deal)?.removing(
                DeviceRanges(kept: reservation.devices))
            ?? DeviceRanges(kept: [])
        let origin: OriginFilter = terms.lines[0].origin
        let fitting: DeviceRanges = .init(
            try await client.devices(new.devices).values.filter {
                $0.status == .active && origin.accepts($0.country)
                    && (terms.lines[0].isBundle || $0.owner == deal.seller)
                    && origin.kinds.contains($0.details?.kind ?? .notStated)
                    && origin.offTakers.contains($0.details?.offTaker ?? .notStated)
                    && (origin.accepts(ProtoGrade.declared) || $0.coverage != nil)
            }.map(\.id))
        plan.result = .entry(deal.thread.number)
        guard fitting.count > 0 else {
            return Summary(Phrase("The project has no new devices that fit this order."))
        }
        plan.require(unchanged: .thread(deal.thread.number))
        plan.require(unchanged: .reservation(entry))
        plan.add(ReservationChange(of: entry, adding: fitting).action)
        return Summary(Phrase("The seller is asked for {devices} too.", ["devices": fitting.text]))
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
