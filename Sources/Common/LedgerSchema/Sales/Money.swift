package import Localization
import Primitives

/// An amount in the minor unit of a currency. drec only records amounts, and converts none.
package struct Money: Hashable, Sendable, CustomStringConvertible, PhraseArgument {
    /// The highest price of a MWh, in minor units.
    package static let priceLimit: UInt64 = 100_000_000_000

    package let currency: Currency
    package var minor: Int128

    package init(_ minor: some BinaryInteger, _ currency: Currency) {
        self.minor = Int128(clamping: minor)
        self.currency = currency
    }

    /// The cost of energy at prices per MWh. Only the sum is rounded, half up.
    package init(of items: [(wattHours: UInt64, price: UInt64)], _ currency: Currency) {
        let exact: UInt128 = items.reduce(0) { $0 + UInt128($1.wattHours) * UInt128($1.price) }
        self.init((exact + 500_000) / 1_000_000, currency)
    }

    /// `122.50`
    package var decimal: String {
        let places: Int = currency.places
        var digits: String = String(minor.magnitude)
        digits = String(repeating: "0", count: max(0, places + 1 - digits.count)) + digits
        return (minor < 0 ? "-" : "") + digits.dropLast(places)
            + (places > 0 ? "." + digits.suffix(places) : "")
    }

    package var description: String { "\(currency.code) \(decimal)" }

    package var phraseValue: PhraseValue {
        // Six places of zeros would make EDM look a million times larger.
        let shown: String = currency == .edm ? decimal.replacing(/\.?0{1,6}$/, with: "") : decimal
        return .phrase(
            Phrase(
                "{currency} {amount}",
                ["currency": currency.code, "amount": PhraseValue.number(shown)]))
    }
}
