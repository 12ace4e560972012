import Ledger
package import LedgerSchema
package import Localization
package import Primitives

/// The quantities, origins and prices of a request, a counter-offer or an invoice.
package struct SaleTerms: Equatable, Sendable {
    /// Energy of one origin at one price.
    package struct Line: Equatable, Sendable {
        package var page: LogIndex?
        /// The page's name at the time, since a page can be erased.
        package var name: String = ""
        package var origin: OriginFilter = OriginFilter()
        /// The page's devices at the request; nil without a page, and from release 0.10.0.
        var devices: DeviceRanges?
        package var wattHours: UInt64 = 0
        /// Minor units per MWh; nil if the buyer asks for a quote.
        package var price: UInt64?
        package var hasIRECs: Bool = false
        /// Whether the page has devices of the seller's clients.
        package var isBundle: Bool = false
        /// For future energy with I-RECs: the price of energy that does not become one.
        package var plainPrice: UInt64?

        /// The same energy without I-RECs, which never costs more.
        package var plain: Line {
            var line: Line = self
            line.hasIRECs = false
            line.plainPrice = nil
            line.price = price.map { min($0, plainPrice ?? $0) }
            return line
        }

        var fractionProblem: Phrase? {
            let rest: UInt64 = kilowattHours % WattHours.drecsPerEAC
            guard hasIRECs, rest > 0 else { return nil }
            return Phrase(
                "I-RECs come in whole MWh. Order {amount} kWh, or the rest without I-RECs.",
                ["amount": kilowattHours - rest + WattHours.drecsPerEAC])
        }

        package var kilowattHours: UInt64 { wattHours / WattHours.perDREC }
    }

    package static let lineLimit: Int = 20
    static let reservationField: String = "reservation"
    static let kilowattHours: ClosedRange<UInt64> = 1...ProjectPresentation.numberLimit

    package var currency: Currency
    package var lines: [Line]
    /// Set for a forward sale, which has one line. An invoice for I-RECs can add a plain one.
    package var reservation: LogIndex?

    package var kilowattHours: UInt64 { lines.reduce(0) { $0 + $1.kilowattHours } }

    package var hasIRECs: Bool { lines.contains(where: \.hasIRECs) }

    /// Whether an invoice keeps to these terms. That of a forward sale has its own quantities.
    func permits(_ invoice: SaleTerms) -> Bool {
        guard reservation != nil else { return invoice.withoutDevices == withoutDevices }
        let agreed: Line = withoutDevices.lines[0]
        return invoice.currency == currency && invoice.reservation == reservation
            && invoice.withoutDevices.with(kilowattHours: invoice.lines.map { _ in kilowattHours })
                .lines.allSatisfy([agreed, agreed.plain].contains)
    }

    /// Before tax; nil while a line has no price.
    package var total: Money? {
        lines.contains { $0.price == nil } ? nil : cost(of: lines[...])
    }

    /// The terms as a seller writes them. Only the buyer's request says which devices count.
    var withoutDevices: SaleTerms { keepingDevices(of: nil) }

    func keepingDevices(of request: SaleTerms?) -> SaleTerms {
        var changed: SaleTerms = self
        for (index, line) in lines.enumerated() {
            changed.lines[index].devices = request?.lines.first { $0.page == line.page }?.devices
        }
        return changed
    }

    /// The prices per MWh of the lines that have one.
    var prices: [Money] { lines.compactMap(\.price).map { Money($0, currency) } }

    /// The quantity, the prices and the total, as a sentence.
    package var sentence: Phrase {
        hasIRECs ? Phrase(sentences: [amounts, Phrase("With I-RECs.")]) : amounts
    }

    private var amounts: Phrase {
        let amount: PhraseValue = .number(lines.reduce(0) { $0 + $1.wattHours }.thousandth)
        guard let total else {
            return Phrase("{amount} kWh, price on request.", ["amount": amount])
        }
        return Phrase(
            "{amount} kWh at {price} per MWh, or {total} before tax.",
            [
                "amount": amount, "price": PhraseValue.list(prices.map(\.phraseValue)),
                "total": total,
            ])
    }

    package func cost(of lines: ArraySlice<Line>) -> Money {
        Money(of: lines.map { ($0.wattHours, $0.price ?? 0) }, currency)
    }

    package var fields: [String: String] {
        var fields: [String: String] = ["currency": currency.code]
        fields[Self.reservationField] = reservation.map { "\($0.rawValue)" }
        for (index, line) in lines.enumerated() {
            var own: [String: String] = line.origin.parameters
            own["page"] = line.page.map { "\($0.rawValue)" }
            own["name"] = line.name
            own["devices"] = line.devices?.text
            own["wattHours"] = "\(line.wattHours)"
            own["price"] = line.price.map { "\($0)" }
            own["clients"] = line.isBundle ? "yes" : nil
            own["irec"] = line.hasIRECs ? "yes" : nil
            own["plain.price"] = line.plainPrice.map { "\($0)" }
            for (name, value) in own { fields["line.\(index).\(name)"] = value }
        }
        return fields
    }
}

extension SaleTerms {
    /// Nil if the fields are incomplete or out of bounds; another program may have written them.
    package init?(_ fields: [String: String]) {
        guard let currency = Currency(fields["currency"] ?? "") else { return nil }
        self.init(
            currency: currency, lines: [],
            reservation: fields[Self.reservationField].flatMap { LogIndex(argument: $0) })
        while let energy = fields["line.\(lines.count).wattHours"] {
            let prefix: String = "line.\(lines.count)."
            guard lines.count < Self.lineLimit, let wattHours = UInt64(decimal: energy),
                (1...Self.kilowattHours.upperBound * WattHours.perDREC).contains(wattHours),
                let price = UInt64(decimal: fields[prefix + "price"] ?? "0"),
                price <= Money.priceLimit,
                let origin = try? OriginFilter(parsing: { fields[prefix + $0] })
            else { return nil }
            lines.append(
                Line(
                    page: fields[prefix + "page"].flatMap { LogIndex(argument: $0) },
                    name: fields[prefix + "name"] ?? "", origin: origin,
                    devices: fields[prefix + "devices"].flatMap { DeviceRanges($0) },
                    wattHours: wattHours,
                    price: price > 0 ? price : nil, hasIRECs: fields[prefix + "irec"] == "yes",
                    isBundle: fields[prefix + "clients"] == "yes",
                    plainPrice: fields[prefix + "plain.price"].flatMap { UInt64(decimal: $0) }
                        .flatMap { $0 > 0 ? $0 : nil }))
        }
        let kinds: [Bool] = lines.map(\.hasIRECs)
        // An escrow holds either I-RECs or plain D-RECs.
        let fits: Bool =
            reservation == nil
            ? Set(kinds).count == 1
            : kinds.count == 1 || fields["type"] == "invoice" && kinds == [true, false]
        guard fits, lines.allSatisfy({ !$0.isBundle || $0.page != nil && !$0.hasIRECs }),
            lines.allSatisfy({ $0.fractionProblem == nil })
        else { return nil }
    }
}
