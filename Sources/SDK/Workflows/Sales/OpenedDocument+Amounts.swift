package import Client
package import LedgerSchema
package import Primitives

extension OpenedDocument {
    /// The document with its prices, amount and tax rate as users enter them. It stores them in
    /// minor units and in hundredths of a percent.
    ///
    /// - Parameter usual: the sale's currency, since a payment's document names none.
    package func jsonWithDecimals(in usual: Currency?) -> CanonicalJSON {
        let currency: Currency? = Currency(fields["currency"] ?? "") ?? usual
        var shown: [String: CanonicalJSON] = [:]
        for (name, text) in fields {
            shown[name] = .string(Self.decimal(text, named: name, in: currency))
        }
        var members: [String: CanonicalJSON] = json.object ?? [:]
        members["fields"] = .object(shown)
        return .object(members)
    }

    private static func decimal(_ text: String, named name: String, in currency: Currency?)
        -> String
    {
        guard let stored: UInt64 = UInt64(decimal: text) else { return text }
        if name == "taxRate" { return "\(stored.decimal(places: 2)) %" }
        guard let currency else { return text }
        let money: String = "\(Money(stored, currency).decimal) \(currency.code)"
        if name == "price" || name.hasSuffix(".price") { return "\(money) per MWh" }
        return name == "amount" ? money : text
    }
}
