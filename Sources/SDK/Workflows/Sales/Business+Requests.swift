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
        var purchase: Purchase = try await purchase(&input)
        if purchase.period != nil {
            purchase.terms.reservation = try await reserve(purchase)
        } else {
            let found: Allocation = try await allocate(purchase.terms, of: purchase.seller)
            if let obstacle = found.obstacle { throw InvalidRequest([.kilowattHours: obstacle]) }
            purchase.terms = found.terms
        }
        return Outcome(
            number: try await send(purchase, billing: billing, note: note, order: order),
            message: Phrase(sentences: [Phrase("The request is sent."), purchase.terms.sentence]))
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
        line.price = input.price(in: currency) ?? (currency == asking ? page?.price : nil)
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
        guard let common = line.origin.narrowing(actual),
            isForward ? page.forward : page.availableKilowattHours > 0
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
        if isForward { line.origin.vintages = [] }
        // The rest of a project can always be bought.
        let least: UInt64 = min(
            page.minimumKilowattHours, isForward ? .max : page.availableKilowattHours)
        guard line.kilowattHours < least else { return [:] }
        return [.kilowattHours: Phrase("The minimum order is {amount} kWh.", ["amount": least])]
    }

    /// Divides a purchase into sales that each fit into one escrow.
    ///
    /// - Throws: ``InvalidRequest`` if the seller has too little.
    package func split(_ purchase: Purchase) async throws -> [Purchase] {
        guard purchase.period == nil else {
            _ = try await reservation(for: purchase)
            return [purchase]
        }
        let found: Allocation = try await allocate(purchase.terms, of: purchase.seller)
        if let shortage = found.shortage { throw InvalidRequest([.kilowattHours: shortage]) }
        return found.sales.map { Purchase(seller: purchase.seller, terms: $0, period: nil) }
    }

    private func reservation(for purchase: Purchase) async throws -> ReservationPreview {
        guard let period = purchase.period, let line = purchase.terms.lines.first else {
            throw InvalidRequest([.firstDay: Phrase("Please fill this in.")])
        }
        var criteria: DeviceCriteria = DeviceCriteria()
        (criteria.owner, criteria.page, criteria.origins) = (
            purchase.seller, line.page, line.origin
        )
        // A reservation takes devices, and their energy gets its grade when it is issued.
        criteria.origins.minGrade = nil
        var request: ReservationRequest = ReservationRequest(.matching(criteria), period: period)
        request.kilowattHours = line.kilowattHours
        let preview: ReservationPreview = try await Trading(account, client).preview(request)
        if let expected = preview.expectedKilowattHours, expected < line.kilowattHours {
            throw InvalidRequest([
                .kilowattHours: Phrase(
                    """
                    Only about {amount} kWh are still expected in this period. Energy that is \
                    already issued can be bought now instead.
                    """, ["amount": expected])
            ])
        }
        return preview
    }

    /// The first step of a forward purchase. It binds nobody until the seller commits devices.
    package func reserve(_ purchase: Purchase) async throws -> LogIndex {
        try await submit(reservation(for: purchase).action)
    }

    package func send(_ purchase: Purchase, billing: String, note: String, order: String)
        async throws -> LogIndex
    {
        var fields: [String: String] = purchase.terms.fields
        (fields["billing"], fields["note"]) = (billing, note)
        if !order.isEmpty { fields["order"] = order }
        return try await submit(upload(.request, fields, to: [purchase.seller]))
    }

    /// Withdraws the old request first, so that the seller can never accept both.
    func agree(_ input: inout RequestReader) async throws -> Outcome {
        let deal: Deal = try await deal(&input, as: \.buyer)
        guard let offer = deal.counterOffer, let answer = deal.answer else { throw deal.wrongStage }
        try requireNamed(answer, in: deal, isOnly: deal.counterOffers.count == 1, &input)
        let order: String = input.words(.orderNumber, limit: Self.numberLength)
        try input.invalid.check()
        var fields: [String: String] = offer.fields
        fields["billing"] = deal.request.fields["billing"]
        fields["order"] = order.isEmpty ? deal.request.fields["order"] : order
        let request: AnyAction = try await upload(
            .request, fields, to: [deal.seller], in: deal.thread.number)
        if !deal.request.header.withdrawn { try await withdraw(deal.request.header) }
        return Outcome(
            number: try await submit(request),
            message: Phrase(sentences: [Phrase("You have agreed to the terms."), offer.sentence]))
    }

    /// The billing details of the account's latest request.
    package func lastBilling() async throws -> String {
        let page = try await client.page(.documents(author: account, kind: .request), limit: 1)
        return try await documents.open(page.items).first?.fields["billing"] ?? ""
    }
}
