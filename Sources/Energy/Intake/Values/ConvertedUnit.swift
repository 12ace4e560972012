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

    static let scales: Set<String> = [
        "hundred", "hundreds", "thousand", "thousands", "million", "millions", "billion", "lakh",
        "lakhs", "crore", "tsd", "tausend", "mio", "mln", "mil", "milliers", "millones", "milhares",
        "migliaia", "duizend", "tys", "тыс", "млн", "万", "千", "천",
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

    /// Whether its only scale may be part of a name, as in `Thousand Oaks (kWh)`.
    private var beginsWithPlaceName: Bool {
        terms.first.map(Self.scales.contains) == true
            && !terms.dropFirst().contains(where: Self.scales.contains)
            && text.prefixMatch(of: /\w+ [A-Z][a-z]{2}/) != nil
            && !ColumnName([String(text.prefix { !"([".contains($0) })]).statesUnit
    }

    /// A multiple of a unit, which is never read: `0.1 kWh`, `thousand kWh`, `kWh x 10`.
    var scaledUnit: String? {
        guard statesUnit else { return nil }
        if has(Self.scales), !beginsWithPlaceName, !folded.contains("million btu") { return text }
        guard !numbered.isEmpty else { return nil }
        let patterns: [Regex<Substring>] = [
            /(?i)(?:^|[(\['’x×*\/]|in) ?(?:0[.,]0*1|1[ ,.]?0+|000s?) ?[kmg]?(?:wh|j|btu)/,
            /(?i)(?:10(?:\^[0-9]|[³⁴⁶])|1e[0-9]) ?[kmg]?(?:wh|j|btu)/,
            /(?i)[kmg]?wh[ ()\[\]]*(?:[x×*\/] ?[0-9][0-9.,]+|['’]?000)/,
        ]
        let plain: String = text.withoutUnitExplanation
        let match: Substring? = patterns.lazy.compactMap { plain.firstMatch(of: $0)?.output }.first
        return match.map { String($0.drop(while: "([".contains)) }
    }

    /// Whether it has two units, or an unknown word in the same brackets as its unit.
    ///
    /// - Parameter isLabel: whether the whole text is meant as a unit.
    func hasUnclearUnit(isLabel: Bool) -> Bool {
        guard statesUnit else { return false }
        if beginsWithPlaceName { return true }
        if EnergyUnit.allCases.count(where: { has([$0.rawValue]) }) > 1 || text.contains("mWh") {
            return true
        }
        let plain: String = text.withoutUnitExplanation
        let bracketed: [Substring] = plain.split(
            omittingEmptySubsequences: false, whereSeparator: "([".contains
        ).dropFirst().map { $0.prefix { !")]".contains($0) } }
        let known: [Vocabulary] = [.consumption, .exchange, .grid, .purchase, .electricity, .plan]
        return (isLabel ? [plain] : bracketed.map(String.init)).map { ColumnName([$0]) }.contains {
            label in
            label.statesUnit
                && ColumnName(
                    label.terms.filter { term in
                        !ColumnName([term]).statesUnit && !["btu", "mm", "min"].contains(term)
                            && !known.contains { $0.matches(term) }
                    }
                ).hasUnknownWords
        }
    }

    var isPerSize: Bool {
        folded.contains("wh")
            && folded.contains(/wh ?(?:\/|per|pro|par) ?(?:m2|m\^2|sqm|k?wp|kwc|kw\b)/)
    }

    var isPerDay: Bool {
        has(["daily"]) && has(["average", "avg", "mean"]) && convertedUnit == nil
            || unit != nil
                && folded.contains(
                    /(?:wh ?\/|\b(?:per|pro|par|por)) ?(?:d|j|day|jour|tag|dia|dag)\b/)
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

extension String {
    /// Portfolio Manager explains each symbol: `kWh (thousand Watt-hours)`.
    var withoutUnitExplanation: String {
        guard utf8.count > 12, utf8.contains(UInt8(ascii: "(")),
            ["thousand", "million", "billion", "000"].contains(where: lowercased().contains)
        else { return self }
        return replacing(/(?i)(kwh|kbtu) ?\((?:thousand|1,?000) (?:watt.?hours|wh|btu)\)/) { $0.1 }
            .replacing(/(?i)mwh ?\((?:million (?:watt.?hours|wh)|thousand kwh)\)/, with: "MWh")
            .replacing(/(?i)(?:m?mbtu ?)?\(million btu\)/, with: " MMBtu")
            .replacing(/(?i)gj ?\(billion joules\)/, with: "GJ")
    }
}
