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

/// The checks of a buyer's purchase.
extension Sales {
    /// Checks one line of a purchase against its page.
    package func purchase(_ text: @escaping RequestText) async throws -> Purchase {
        var input: RequestReader = RequestReader(text)
        return try await purchase(&input)
    }

    func purchase(_ input: inout RequestReader) async throws -> Purchase {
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

    /// The billing details of the account's latest request.
    package func lastBilling() async throws -> String {
        let page = try await client.page(.documents(author: account, kind: .request), limit: 1)
        return try await business.documents.open(page.items).first?.sale.billing ?? ""
    }
}
