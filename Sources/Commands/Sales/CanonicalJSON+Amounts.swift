import Catalogue
import Primitives

extension CanonicalJSON {
    /// The same value with its documents' prices, amounts and tax rates as users enter them. A
    /// document's `fields` store them in minor units and in hundredths of a percent.
    ///
    /// - Parameter inherited: the sale's currency, since a payment's document names none.
    func withDecimalAmounts(in inherited: Currency? = nil, areFields: Bool = false) -> CanonicalJSON
    {
        if case .array(let items) = self {
            return .array(items.map { $0.withDecimalAmounts(in: inherited) })
        }
        guard case .object(let members) = self else { return self }
        let currency: Currency? = Currency(members["currency"]?.string ?? "") ?? inherited
        var shown: [String: CanonicalJSON] = [:]
        for (name, value) in members {
            shown[name] =
                areFields
                ? value.decimalField(named: name, in: currency)
                : value.withDecimalAmounts(in: currency, areFields: name == "fields")
        }
        return .object(shown)
    }

    private func decimalField(named name: String, in currency: Currency?) -> CanonicalJSON {
        guard let text: String = string, let stored: UInt64 = UInt64(decimal: text) else {
            return self
        }
        if name == "taxRate" { return .string("\(stored.decimal(places: 2)) %") }
        guard let currency else { return self }
        let money: String = "\(Money(stored, currency).decimal) \(currency.code)"
        if name == "price" || name.hasSuffix(".price") { return .string("\(money) per MWh") }
        return name == "amount" ? .string(money) : self
    }
}
