/// A cell's number, and the unit of energy that may follow it: `12.5 kWh`, `3.6 GJ`.
struct EnergyCell {
    /// The whole text if it has no such unit.
    private(set) var number: String
    private(set) var unit: EnergyUnit?
    private(set) var conversion: ConvertedUnit?

    init(_ text: String) {
        number = text
        guard let last = text.utf8.last, last > UInt8(ascii: "9"), "hju".utf8.contains(last | 0x20)
        else { return }
        let symbol: String = String(text.reversed().prefix(while: \.isLetter).reversed())
        unit = EnergyUnit(symbol)
        if unit == nil { conversion = ConvertedUnit(symbol) }
        guard unit != nil || conversion != nil else { return }
        number = String(text.dropLast(symbol.count)).trimmed
    }
}
