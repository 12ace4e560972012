import Ledger
package import Localization
import Primitives

/// The price of an offer in its programme's currency, at the rate that the offer captured.
package struct ConvertedPrice: Sendable {
    private let currency: String
    /// Millionths of the currency for 1 EDM.
    private let rate: UInt64
    /// Millionths of the currency for a MWh, rounded half up to hundredths.
    package let micro: UInt64

    /// - Parameter price: µEDM for one unit.
    package init(_ price: UInt64, isByMegawattHour: Bool, currency: String, rate: UInt64) {
        self.currency = currency
        self.rate = rate
        let hundredth: UInt128 = 10_000
        let units: UInt128 = UInt128(isByMegawattHour ? 1 : WattHours.drecsPerEAC)
        let divisor: UInt128 = hundredth * UInt128(LedgerLimits.microPerUnit) / units
        let product: UInt128 = UInt128(price) * UInt128(rate)
        micro = UInt64(clamping: (product + divisor / 2) / divisor * hundredth)
    }

    package var summary: Phrase {
        Phrase(
            "{price} {currency} per MWh",
            ["currency": currency, "price": PhraseValue.number(micro.millionth)])
    }

    package var sentence: Phrase {
        Phrase(
            "At {rate} {currency} for 1 EDM, the price is {price} {currency} per MWh.",
            [
                "rate": PhraseValue.number(rate.millionth), "currency": currency,
                "price": PhraseValue.number(micro.millionth),
            ])
    }
}
