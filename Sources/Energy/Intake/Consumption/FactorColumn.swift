import Localization

/// A column of emission factors, with the unit that its name states.
struct FactorColumn: Sendable {
    enum Kind: CaseIterable { case average, residual, margin }

    /// In mg per kWh.
    private static let maximum: UInt128 = 10_000_000
    private static let gram: UInt128 = 1_000
    private static let placesOfGrams: Int = 3
    /// Milligrams, as powers of ten.
    private static let masses = [
        "mg": 0, "g": 3, "gram": 3, "grams": 3, "kg": 6, "t": 9, "tonne": 9, "tonnes": 9,
    ]
    private static let imperialMasses: Set = ["lb", "lbs", "ton", "tons"]
    private static let factorWords: Set = [
        "factor", "intensity", "facteur", "faktor", "emissionsfaktor", "fator", "ef",
    ]
    /// Words that tell the kinds of factors apart.
    private static let kindWords: Set = [
        "average", "residual", "mix", "margin", "solar", "combined",
    ]
    /// Words for other factors ("power factor") and for notes about one ("factor source").
    private static let unrelatedWords: Set = [
        "year", "source", "unit", "power", "load", "capacity", "conversion", "meter", "loss",
    ]

    let place: Int
    let name: String
    let kind: Kind
    /// Decimal places that 1 mg per kWh has in the column's unit; nil if that is not metric.
    private let places: Int?

    /// Nil unless the name is that of an emission factor. Without a unit it means g per kWh.
    init?(_ name: String, at place: Int) {
        let words: Set<String> = Self.words(in: name)
        guard Self.namesFactor(words) || Self.statesMassPerEnergy(name, words) else { return nil }
        self.place = place
        self.name = name
        places = Self.decimalPlaces(ofUnitIn: words)
        if words.contains(where: { $0.hasPrefix("residu") || $0 == "market" }) {
            kind = .residual
        } else {
            kind = words.contains { $0.hasPrefix("marg") } ? .margin : .average
        }
    }

    /// Separates the unit's words, so that "gCO2ePerKWh" has "g" and "per".
    private static func words(in name: String) -> Set<String> {
        let withoutGas: String = name.replacing(/(?i)co[2₂](?:-?eq?)?/, with: " ")
        let spaced: String = withoutGas.replacing("Per", with: " per")
        return Set(ColumnName([spaced]).terms).subtracting([""])
    }

    /// Whether the name is like "Emission factor" or "Residual mix".
    private static func namesFactor(_ words: Set<String>) -> Bool {
        if !words.isDisjoint(with: factorWords) { return words.isDisjoint(with: unrelatedWords) }
        // Without "margin" or the like, these two words can name a column of energy.
        return words.isSubset(of: kindWords) && !words.isSubset(of: ["solar", "combined"])
    }

    /// A mass and an energy are not enough: "Building G (kWh)" is the energy of a site.
    private static func statesMassPerEnergy(_ name: String, _ words: Set<String>) -> Bool {
        let hasMass: Bool = words.contains { masses[$0] != nil || imperialMasses.contains($0) }
        let hasEnergy: Bool = words.contains("kwh") || words.contains("mwh")
        guard hasMass, hasEnergy else { return false }
        return name.contains(/(?i)\/ ?[km]wh|co[2₂]/) || words.contains("per")
            || !words.isDisjoint(with: kindWords)
    }

    private static func decimalPlaces(ofUnitIn words: Set<String>) -> Int? {
        guard words.isDisjoint(with: imperialMasses) else { return nil }
        let mass: Int = words.compactMap { masses[$0] }.max() ?? placesOfGrams
        let places: Int = words.contains("mwh") ? mass - 3 : mass
        return places < 0 ? nil : places
    }

    /// Whether a value in mg per kWh is so small that kilograms were probably read as grams.
    private static func looksLikeKilograms(_ value: UInt128, isOffGrid: Bool) -> Bool {
        guard value > 0 else { return false }
        // Kerosene lamps emit several kg per kWh.
        if isOffGrid { return value <= 10 * gram }
        // Published tables have exactly 1 g for some grids of hydropower.
        return value < 2 * gram && value != gram
    }

    /// The factors among a header's names, at most one of each kind.
    static func all(in names: [String]) throws(IntakeError) -> [Kind: FactorColumn] {
        var found: [Kind: FactorColumn] = [:]
        for (place, name) in names.enumerated() {
            guard let column = FactorColumn(name, at: place) else { continue }
            guard found.updateValue(column, forKey: column.kind) == nil else {
                throw .duplicateColumn(name)
            }
        }
        return found
    }

    /// In mg per kWh; nil for a blank cell.
    func value(
        in record: TableRecord, _ rule: DecimalRule, isOffGrid: Bool = false
    ) throws(RowProblem) -> UInt64? {
        try record.value(place, named: name) { text throws(ValueProblem) in
            guard !text.isNoValue else { return nil }
            guard let places else { throw ValueProblem(Phrase("convert this column to g/kWh")) }
            let isInKilograms: Bool = places > Self.placesOfGrams
            // No factor has thousands of kilograms.
            let rule = isInKilograms ? .known(text.contains(",") ? .comma : .point) : rule
            let number = try DecimalText(text, rule)
            guard !number.isNegative, let value = number.rounded(places: places),
                value <= Self.maximum
            else {
                throw ValueProblem(
                    Phrase("“{text}” is not a factor of 0 to 10 kg/kWh", ["text": text.cell]))
            }
            if isInKilograms || !Self.looksLikeKilograms(value, isOffGrid: isOffGrid) {
                return UInt64(value)
            }
            throw ValueProblem(
                Phrase(
                    "“{text}” looks like kg/kWh: write grams, or put kg/kWh in the column's name",
                    ["text": text.cell]))
        }
    }
}
