import Localization

/// A column of emission factors, with the unit that its name states.
struct FactorColumn: Sendable {
    enum Kind: CaseIterable { case average, residual, margin }

    /// In mg per kWh.
    private static let maximum: UInt128 = 10_000_000
    /// Milligrams, as powers of ten.
    private static let masses = [
        "mg": 0, "g": 3, "gram": 3, "grams": 3, "kg": 6, "t": 9, "tonne": 9, "tonnes": 9,
    ]
    private static let otherMasses: Set = ["lb", "lbs", "ton", "tons"]
    private static let factorWords: Set = [
        "factor", "intensity", "facteur", "faktor", "emissionsfaktor", "fator", "ef",
    ]
    private static let kindWords: Set = [
        "average", "residual", "mix", "margin", "solar", "combined",
    ]
    private static let otherWords: Set = [
        "year", "source", "unit", "power", "load", "capacity", "conversion", "meter", "loss",
    ]

    let place: Int
    let name: String
    let kind: Kind
    /// Decimal places that 1 mg per kWh has in the column's unit; nil if that is not metric.
    private let places: Int?

    /// Nil unless the name is that of an emission factor. Without a unit it means g per kWh.
    init?(_ name: String, at place: Int) {
        let plain = name.replacing(/(?i)co[2₂](?:-?eq?)?/, with: " ").replacing("Per", with: " per")
        let words = Set(ColumnName([plain]).terms).subtracting([""])
        let mass = words.compactMap { Self.masses[$0] }.max()
        let isImperial = !words.isDisjoint(with: Self.otherMasses)
        let energy: Int? = words.contains("mwh") ? 3 : words.contains("kwh") ? 0 : nil
        // "Building G (kWh)" is energy.
        let isRate =
            name.contains(/(?i)\/ ?[km]wh|co[2₂]/) || words.contains("per")
            || !words.isDisjoint(with: Self.kindWords)
        let isNamed =
            !words.isDisjoint(with: Self.factorWords) && words.isDisjoint(with: Self.otherWords)
            || words.isSubset(of: Self.kindWords) && !words.isSubset(of: ["solar", "combined"])
        guard isNamed || (mass != nil || isImperial) && energy != nil && isRate else { return nil }
        (self.place, self.name) = (place, name)
        let places = (mass ?? 3) - (energy ?? 0)
        self.places = isImperial || places < 0 ? nil : places
        if words.contains(where: { $0.hasPrefix("residu") || $0 == "market" }) {
            kind = .residual
        } else {
            kind = words.contains { $0.hasPrefix("marg") } ? .margin : .average
        }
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
            // No factor has thousands of kilograms.
            let rule = places > 3 ? .known(text.contains(",") ? .comma : .point) : rule
            let number = try DecimalText(text, rule)
            guard !number.isNegative, let value = number.rounded(places: places),
                value <= Self.maximum
            else {
                throw ValueProblem(
                    Phrase("“{text}” is not a factor of 0 to 10 kg/kWh", ["text": text.cell]))
            }
            // Published tables have 1 g for some grids of hydropower. Kerosene lamps
            // have several kg.
            let isSmall = isOffGrid ? value <= 10_000 : value < 2_000 && value != 1_000
            if places > 3 || value == 0 || !isSmall { return UInt64(value) }
            throw ValueProblem(
                Phrase(
                    "“{text}” looks like kg/kWh: write grams, or put kg/kWh in the column's name",
                    ["text": text.cell]))
        }
    }
}
