import Primitives
package import Wire

extension StateKey {
    /// Nil unless the currency is three capital letters.
    package static func rate(_ currency: String) -> StateKey? {
        guard currency.isCurrency else { return nil }
        return StateKey(.rate, currency.utf8.reduce(0) { $0 << 8 | UInt64($1) })
    }
}

extension StateReader {
    /// The value of 1 EDM in a currency; nil if the initiative has published none.
    package func rate(in currency: String) throws -> ProtoQuote? {
        try StateKey.rate(currency).flatMap { try message(ProtoQuote.self, for: $0) }
    }
}

/// The rates at which prices in EDM are shown in other currencies (L46).
extension BlockExecution {
    /// A rate moves no money, so it needs no notice period.
    mutating func setRate(_ action: ProtoSetRate, by id: AccountID) throws {
        try requireInitiative(id)
        guard let key = StateKey.rate(action.currency) else {
            throw Refusal(.priceInvalid, "currency", "It must be three capital letters.")
        }
        guard action.micro > 0 else {
            guard try state.value(for: key) != nil else { throw Refusal(.alreadySo, "micro") }
            return state.set(nil, for: key)
        }
        var rate: ProtoQuote = ProtoQuote()
        rate.currency = action.currency
        rate.micro = action.micro
        set(rate, for: key)
    }
}
