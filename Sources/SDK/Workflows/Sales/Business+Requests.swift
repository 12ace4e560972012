import Client
import Ledger
import LedgerSchema
import Localization
package import Primitives
import Wire

/// A checked purchase from one seller, which becomes one request.
package struct Purchase: Equatable, Sendable {
    package let seller: AccountID
    package var terms: SaleTerms
    /// Set for future energy.
    package let period: Period?

    package init(seller: AccountID, terms: SaleTerms, period: Period?) {
        (self.seller, self.terms, self.period) = (seller, terms, period)
    }
}

/// The buyer's side of a sale.
extension Business {
    func request(_ input: inout RequestReader) async throws -> Outcome {
        let billing: String = input.words(.billing, isRequired: true)
        let note: String = input.words(.note)
        let order: String = input.words(.orderNumber, limit: Self.numberLength)
        let declaration: ProtoDeclare = input.declaration()
        var purchases: [Purchase] = [try await purchase(&input)]
        if purchases[0].period == nil {
            let found: Allocation = try await allocate(purchases[0].terms, of: purchases[0].seller)
            if let obstacle = found.obstacle { throw InvalidRequest([.kilowattHours: obstacle]) }
            purchases[0].terms = found.terms
        } else if purchases[0].terms.hasIRECs {
            purchases = try await split(purchases[0])
        }
        try await declareIfNew(declaration)
        var numbers: [LogIndex] = []
        var news: [Phrase] = [Phrase("The request is sent.")]
        for var purchase in purchases {
            let hasSteps: Bool = purchase.terms.hasIRECs || purchase.period != nil
            let sent: LogIndex? = hasSteps ? try await resume(&purchase, order: order) : nil
            if let sent, purchase.terms.hasIRECs {
                numbers.append(sent)
                news = [
                    Phrase(
                        """
                        You have already sent this request. For a second one, give another order \
                        number.
                        """
                    )
                ]
                continue
            }
            if purchase.period != nil, purchase.terms.reservation == nil {
                purchase.terms.reservation = try await Signer.repeatable {
                    try await reserve(purchase)
                }
            }
            let isLast: Bool = numbers.count == purchases.count - 1
            let number: LogIndex = try await Signer.repeatable(if: !isLast) {
                try await send(purchase, billing: billing, note: note, order: order)
            }
            numbers.append(number)
        }
        news += purchases.map(\.terms.sentence)
        if numbers.count > 1 {
            news.append(
                Phrase(
                    "Each facility and year has a sale of its own: {numbers}.",
                    ["numbers": PhraseValue.list(numbers.map { .text($0.urlText) })]))
        }
        if purchases[0].period != nil, purchases[0].terms.hasIRECs {
            news.append(Phrase("Request each MWh’s I-REC within 30 days after its month."))
        }
        return Outcome(number: numbers[0], message: Phrase(sentences: news))
    }

    /// Finds what a killed run has left of a purchase: its unanswered request, or only its
    /// reservation.
    private func resume(_ purchase: inout Purchase, order: String) async throws -> LogIndex? {
        let recent: [Deal] = try await threads(of: .request, after: nil).threads.compactMap {
            Deal($0, at: now)
        }.filter { $0.buyer == account }
        var reservations: [LogIndex?] = [nil]
        if purchase.period != nil {
            let wanted: ProtoReserve = try await reservation(for: purchase).terms
            reservations = try await client.page(.reservations(buyer: account)).items.filter {
                let value: ProtoReservationValue = .init($0)
                return value.given == 0 && $0.devices == wanted.devices
                    && $0.end.rawValue == wanted.end
                    && $0.targetKilowattHours == purchase.terms.kilowattHours
                    && $0.start.rawValue == wanted.start
            }.map(\.entry)
        }
        let same: Deal? = recent.first {
            $0.stage == .requested && $0.seller == purchase.seller
                && $0.request.sale.order ?? "" == order
                && $0.terms?.lines == purchase.terms.lines
                && $0.terms?.currency == purchase.terms.currency
                && reservations.contains($0.terms?.reservation)
        }
        purchase.terms.reservation = reservations.compactMap(\.self).first { entry in
            recent.allSatisfy { $0.thread.number < entry }
        }
        return same?.thread.number
    }

    /// Checks one line of a purchase against its page.
    package func purchase(_ text: @escaping RequestText) async throws -> Purchase {
        var input: RequestReader = RequestReader(text)
        return try await purchase(&input)
    }

    private func purchase(_ input: inout RequestReader) async throws -> Purchase {
        input.require(.kilowattHours)
        var line: SaleTerms.Line = SaleTerms.Line(
            page: input.number(.page), origin: input.origins())
        line.wattHours =
            (input.decimal(.kilowattHours, in: SaleTerms.kilowattHours) ?? 0) * WattHours.perDREC
        line.hasIRECs = input.flag(.irec) ?? false
        if let problem = line.fractionProblem { input.invalid.problems[.kilowattHours] = problem }
        let period: Period? = period(&input)
        var page: V1.Listing?
        if let number = line.page {
            page = try await client.find(.page(number))
            guard page != nil else {
                throw InvalidRequest([.page: Phrase("There is no such project page.")])
            }
        } else {
            input.require(period == nil ? .seller : .page, .currency)
        }
        let asking: Currency? = page.flatMap { Currency($0.currency) }
        let currency: Currency = input.currency() ?? asking ?? .dollar
        if let page, currency == asking {
            line.price = line.hasIRECs ? page.irecPrice ?? page.price : page.price
            if line.hasIRECs, period != nil { line.plainPrice = page.price }
        }
        if let own = input.price(in: currency) { line.price = own }
        try input.invalid.check()
        if let page { input.invalid.problems = Self.fit(&line, to: page, isForward: period != nil) }
        let name: Recipient =
            page.map { .account($0.seller) } ?? Recipient(input.text(.seller) ?? "")
        let seller: V1.Account? = try await input.invalid.attempt(.seller) {
            try await Trading(account, client).resolve(name)
        }
        guard let seller, input.invalid.problems.isEmpty else { throw input.invalid }
        return Purchase(
            seller: seller.id, terms: SaleTerms(currency: currency, lines: [line]), period: period)
    }

    private func period(_ input: inout RequestReader) -> Period? {
        guard input.text(.firstDay) != nil || input.text(.lastDay) != nil,
            let first = input.day(.firstDay), let last = input.day(.lastDay)
        else { return nil }
        return Period(start: first, end: Timestamp(last.rawValue + Timestamp.secondsPerDay))
    }

    /// Writes the page's devices and origins into the line, so that editing it changes no order.
    private static func fit(_ line: inout SaleTerms.Line, to page: V1.Listing, isForward: Bool)
        -> [RequestField: Phrase]
    {
        var actual: OriginFilter = OriginFilter()
        (actual.countries, actual.kinds) = (Set(page.countries), Set(page.kinds))
        actual.offTakers = Set(page.offTakers)
        let stock: UInt64 =
            line.hasIRECs ? page.irecKilowattHours ?? 0 : page.availableKilowattHours
        if line.hasIRECs, isForward ? page.forwardIrecs != true : stock == 0 {
            return [.irec: Phrase("This project has no such I-RECs now. Ask without them.")]
        }
        if !isForward, stock == 0, page.irecKilowattHours != nil {
            return [.irec: Phrase("This project has only I-RECs now. Ask for those.")]
        }
        guard let common = line.origin.narrowing(actual), isForward ? page.forward : stock > 0
        else { return [.page: Phrase("This project does not offer such energy now.")] }
        if isForward, let grade = common.minGrade,
            grade > (page.reviewed == true ? .reviewed : .declared)
        {
            return [
                .minGrade: Phrase(
                    "Future energy can be reviewed at best, and only if all devices are approved.")
            ]
        }
        (line.name, line.origin) = (page.name ?? "", common)
        line.devices = DeviceRanges(kept: page.devices)
        line.isBundle = page.clients != nil && !line.hasIRECs
        if isForward { line.origin.vintages = [] }
        // The rest of a project can always be bought.
        let least: UInt64 = min(
            page.minimumKilowattHours, isForward ? .max : stock)
        guard line.kilowattHours < least else { return [:] }
        return [.kilowattHours: Phrase("The minimum order is {amount} kWh.", ["amount": least])]
    }

    /// Divides a purchase into sales that each fit into one escrow.
    ///
    /// - Throws: ``InvalidRequest`` if the seller has too little.
    package func split(_ purchase: Purchase) async throws -> [Purchase] {
        if let period = purchase.period, purchase.terms.hasIRECs {
            return try await byFacilityAndYear(purchase, in: period)
        }
        guard purchase.period == nil else {
            _ = try await reservation(for: purchase)
            return [purchase]
        }
        let found: Allocation = try await allocate(purchase.terms, of: purchase.seller)
        if let shortage = found.shortage { throw InvalidRequest([.kilowattHours: shortage]) }
        return found.sales.map { Purchase(seller: purchase.seller, terms: $0, period: nil) }
    }

    package func send(_ purchase: Purchase, billing: String, note: String, order: String)
        async throws -> LogIndex
    {
        var request: SaleDocument = .init(purchase.terms)
        request.billing = billing
        request.note = note
        request.order = order
        return try await submit(upload(.request, request.fields, to: [purchase.seller]))
    }

    /// Withdraws the old request first, so that the seller can never accept both.
    func agree(_ input: inout RequestReader) async throws -> Outcome {
        let deal: Deal = try await deal(&input, as: \.buyer)
        guard let offer = deal.counterOffer, let answer = deal.answer else { throw deal.wrongStage }
        try requireNamed(answer, in: deal, isOnly: deal.counterOffers.count == 1, &input)
        let order: String = input.words(.orderNumber, limit: Self.numberLength)
        try input.invalid.check()
        var agreed: SaleDocument = .init(offer)
        agreed.billing = deal.request.sale.billing
        agreed.order = order.isEmpty ? deal.request.sale.order : order
        let request: AnyAction = try await upload(
            .request, agreed.fields, to: [deal.seller], in: deal.thread.number)
        if !deal.request.header.withdrawn {
            try await Signer.repeatable { try await withdraw(deal.request.header) }
        }
        return Outcome(
            number: try await submit(request),
            message: Phrase(sentences: [Phrase("You have agreed to the terms."), offer.sentence]))
    }

    /// The billing details of the account's latest request.
    package func lastBilling() async throws -> String {
        let page = try await client.page(.documents(author: account, kind: .request), limit: 1)
        return try await documents.open(page.items).first?.sale.billing ?? ""
    }
}
