import Ledger
package import LedgerSchema
package import Localization
import Primitives

/// A price in EDM, compared with the indicative prices of its programme.
struct PriceCheck {
    /// Without a rate, only a price this many times above or below the band is questioned: it
    /// probably confuses kWh and MWh.
    private static let implausibleFactor: UInt128 = 100

    /// µEDM for one unit.
    private let price: UInt64
    private let isByMegawattHour: Bool
    private let programme: V1.Programme
    private let rate: V1.Quote?

    init(_ price: UInt64, isByMegawattHour: Bool, in programme: V1.Programme, at rate: V1.Quote?) {
        self.price = price
        self.isByMegawattHour = isByMegawattHour
        self.programme = programme
        self.rate = rate
    }

    /// Nil if there is neither a rate nor a band.
    var phrase: Phrase? {
        let sentences: [Phrase] = [converted?.sentence, band, warning].compactMap(\.self)
        return sentences.isEmpty ? nil : Phrase(sentences: sentences)
    }

    private var low: UInt128 { UInt128(programme.lowMicroPerMegawattHour) }
    private var high: UInt128 { UInt128(programme.highMicroPerMegawattHour) }
    private var unitsPerMegawattHour: UInt128 {
        UInt128(isByMegawattHour ? 1 : WattHours.drecsPerEAC)
    }

    private var converted: ConvertedPrice? {
        rate?.convert(price, isByMegawattHour: isByMegawattHour)
    }

    private var band: Phrase? {
        guard high > 0 else { return nil }
        let prices: KeyValuePairs<String, any PhraseArgument> = [
            "programme": PhraseValue.user(programme.code), "currency": programme.currency ?? "",
            "low": PhraseValue.number(programme.lowMicroPerMegawattHour.millionth),
            "high": PhraseValue.number(programme.highMicroPerMegawattHour.millionth),
        ]
        return low == high
            ? Phrase("The indicative price of {programme} is {low} {currency} per MWh.", prices)
            : Phrase(
                "The indicative price of {programme} is {low} to {high} {currency} per MWh.", prices
            )
    }

    private var warning: Phrase? {
        guard high > 0 else { return nil }
        guard let converted = converted?.micro, rate?.currency == programme.currency else {
            return warningWithoutRate
        }
        if converted > high { return Phrase("Check the price: it is above that.") }
        return converted < low ? Phrase("Check the price: it is below that.") : nil
    }

    private var warningWithoutRate: Phrase {
        let perMegawattHour: UInt128 = UInt128(price) * unitsPerMegawattHour
        let asked: KeyValuePairs<String, any PhraseArgument> = [
            "price": PhraseValue.number(price.millionth), "unit": isByMegawattHour ? "MWh" : "kWh",
        ]
        if perMegawattHour >= high * Self.implausibleFactor {
            return Phrase("Check the price: {price} EDM for each {unit} is far above that.", asked)
        }
        if perMegawattHour * Self.implausibleFactor < low {
            return Phrase("Check the price: {price} EDM for each {unit} is far below that.", asked)
        }
        return Phrase("There is no rate for EDM, so the price cannot be compared with that.")
    }
}

extension NodeClient {
    /// An offer's price in its programme's currency, and how it compares with the programme's band.
    package func priceBand(of offer: V1.Offer) async throws -> Phrase? {
        let project: V1.Project? = try await find(.project(offer.range.series.project))
        return try await programme(of: project).flatMap {
            PriceCheck(
                offer.price.micro, isByMegawattHour: offer.unit == .eac, in: $0, at: offer.rate
            ).phrase
        }
    }

    func programme(of project: V1.Project?) async throws -> V1.Programme? {
        guard let number = project?.programme else { return nil }
        return try await programme(number)
    }
}

extension V1.Quote {
    fileprivate func convert(_ price: UInt64, isByMegawattHour: Bool) -> ConvertedPrice {
        ConvertedPrice(price, isByMegawattHour: isByMegawattHour, currency: currency, rate: micro)
    }
}

extension V1.Offer {
    /// Nil if there was no rate when the offer was made.
    package var convertedPrice: ConvertedPrice? {
        rate?.convert(price.micro, isByMegawattHour: unit == .eac)
    }
}
