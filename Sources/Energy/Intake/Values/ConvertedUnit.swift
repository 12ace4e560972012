/// A unit that consumption may have besides watt-hours. Readings may not: joules and Btu suggest
/// heat, and an inverter's power is a sample and not a mean.
package enum ConvertedUnit: String, CaseIterable, Sendable {
    case megajoule = "MJ"
    case gigajoule = "GJ"
    case terajoule = "TJ"
    case thousandBtu = "kBtu"
    case millionBtu = "MMBtu"
    case watt = "W"
    case kilowatt = "kW"
    case megawatt = "MW"

    /// Without regard to case.
    package init?(_ symbol: String) {
        let key: String = symbol.lowercased()
        guard let unit = Self.allCases.first(where: { $0.rawValue.lowercased() == key }) else {
            return nil
        }
        self = unit
    }

    var isPower: Bool { [.watt, .kilowatt, .megawatt].contains(self) }

    /// Converts a number that was read as kWh. Power gives the energy of one hour.
    func convert(_ number: NanoWattHours) -> NanoWattHours? {
        switch self {
        case .megajoule: number.scaled(by: 10, over: 36)
        case .gigajoule: number.scaled(by: 10_000, over: 36)
        case .terajoule: number.scaled(by: 10_000_000, over: 36)
        // The international Btu is 1055.05585262 J.
        case .thousandBtu: number.scaled(by: 105_505_585_262, over: 360_000_000_000)
        case .millionBtu: number.scaled(by: 105_505_585_262, over: 360_000_000)
        case .watt: number.scaled(by: 1, over: 1_000)
        case .kilowatt: number
        case .megawatt: number.scaled(by: 1_000, over: 1)
        }
    }
}

extension NanoWattHours {
    /// Rounded up, so that three thirds make a whole watt-hour; nil if it is too large.
    func scaled(by factor: UInt128, over divisor: UInt128) -> NanoWattHours? {
        guard rawValue <= (UInt128.max - divisor) / max(factor, 1) else { return nil }
        return NanoWattHours((rawValue * factor + divisor - 1) / divisor)
    }
}

/// The units in a header or a label that are not watt-hours.
extension ColumnName {
    private static let unreadUnits: Set<String> = [
        "therm", "therms", "ccf", "mcf", "kcf", "m3", "ft3", "gal", "gallons", "litres", "liters",
        "btu", "mbtu", "kj", "joule", "joules", "kcal", "gcal", "ah", "va", "kva", "var",
        "kvar", "vah", "kvah", "varh", "kvarh", "eur", "usd", "gbp", "chf", "aud", "cad",
    ]
    private static let spelledUnits: [String: ConvertedUnit] = [
        "megajoule": .megajoule, "gigajoule": .gigajoule, "watt": .watt, "kilowatt": .kilowatt,
        "megawatt": .megawatt, "terajoule": .terajoule,
    ]

    var statesUnit: Bool { unit != nil || convertedUnit != nil }

    var convertedUnit: ConvertedUnit? {
        guard unit == nil else { return nil }
        if folded.contains("million btu") { return .millionBtu }
        return unitTokens.lazy.compactMap { token in
            let singular: String = token.hasSuffix("s") ? String(token.dropLast()) : token
            return ConvertedUnit(token) ?? Self.spelledUnits[singular]
        }.first
    }

    /// A unit that is never read, such as that of a volume or of money.
    var unreadUnit: String? {
        guard !statesUnit else { return nil }
        if let currency = text.first(where: \.isCurrencySymbol) { return String(currency) }
        return unitTokens.first(where: Self.unreadUnits.contains)
    }

    /// A multiple of a unit, which is never read: `0.1 kWh`, `thousand kWh`, `kWh x 10`.
    var scaledUnit: String? {
        let words: Set<String> = [
            "thousand", "thousands", "million", "millions", "tsd", "mio", "万", "千",
        ]
        guard unit != nil, !numbered.isEmpty || has(words) else { return nil }
        let patterns: [Regex<Substring>] = [
            /(?i)(?:[(\['’x×*\/]|in) ?(?:0[.,]0*1|1[ ,.]?0+|000s?) ?[kmg]?wh/,
            /(?i)(?:thousands?|millions?|tsd\.?|mio\.?|万|千) ?(?:of )?[kmg]?wh/,
            /(?i)[kmg]?wh ?[x×*] ?[0-9][0-9.,]+/,
        ]
        let match: Substring? = patterns.lazy.compactMap { text.firstMatch(of: $0)?.output }.first
        return match.map { String($0.drop(while: "([".contains)) }
    }

    /// Any stated unit but watt-hours.
    var otherUnit: String? { convertedUnit?.rawValue ?? unreadUnit }

    /// Leaves out the words that belong to a name: `Roof 10 kW`, `Block W`.
    private var unitTokens: [String] {
        let spaced: String = folded.replacing("kw", with: " kw").replacing("  ", with: " ")
        let tokens: [String] = spaced.split { !$0.isLetter && !$0.isNumber }.map(String.init)
        return tokens.indices.filter { index in
            let token: String = tokens[index]
            let before: String = index > 0 ? tokens[index - 1] : ""
            let isMarked: Bool = ["(", "[", "_"].contains { folded.contains($0 + token) }
            guard !isMarked, before != "in", tokens.count > 1 else { return true }
            return Int(before) == nil && (token.count > 1 || Vocabulary.power.matches(self))
        }.map { tokens[$0] }
    }
}
