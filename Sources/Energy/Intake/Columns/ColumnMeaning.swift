package import Localization

/// What a column of numbers holds, judged by all words of its name.
package enum ColumnMeaning: Hashable, Sendable {
    case generation
    /// One of the flows into which generation divides: `PV to battery`.
    case partOfGeneration
    /// Energy, with no word on where it came from: `Energy (kWh)`, `Value`.
    case energy
    /// The name has words that drec does not know, and none that it knows to matter.
    case unknown
    case consumption
    /// Energy from or to the grid.
    case grid
    case battery
    /// Diesel, wind and the like.
    case otherSource
    case heat
    /// A target, a forecast or a loss: energy that nobody measured.
    case plan
    /// Energy per square metre or per kWp.
    case relative
    /// Energy in varh or VAh.
    case reactive
    case power
    /// Money, voltage, an id.
    case noEnergy

    /// Whether the name leaves it possible that the column is all the solar generation.
    package var mayBeGeneration: Bool { [.generation, .energy, .unknown].contains(self) }

    /// Whether the file also has energy that the plant did not generate.
    var isOtherFlow: Bool { [.consumption, .grid, .battery, .otherSource, .heat].contains(self) }
}

extension ColumnMeaning {
    package var label: Phrase {
        switch self {
        case .generation: Phrase("generation", context: "column")
        case .partOfGeneration: Phrase("a part of the generation", context: "column")
        case .energy: Phrase("energy of an unnamed kind", context: "column")
        case .unknown: Phrase("unknown", context: "column")
        case .consumption: Phrase("consumption", context: "column")
        case .grid: Phrase("energy from or to the grid", context: "column")
        case .battery: Phrase("energy from or to a battery", context: "column")
        case .otherSource: Phrase("another source", context: "column")
        case .heat: Phrase("heat", context: "column")
        case .reactive: Phrase("reactive or apparent energy", context: "column")
        case .plan: Phrase("a plan or an estimate", context: "column")
        case .relative: Phrase("energy per m² or per kWp", context: "column")
        case .power: Phrase("power", context: "column")
        case .noEnergy: Phrase("not energy", context: "column")
        }
    }
}

/// A column of numbers, and what it was taken for.
package struct ColumnUse: Hashable, Sendable {
    /// Its name, or its number from 1 if it has no name of its own.
    package let name: String
    package internal(set) var meaning: ColumnMeaning

    package var phrase: Phrase {
        Phrase("“{column}”: {meaning}", ["column": name.cell, "meaning": meaning.label])
    }
}

extension ColumnName {
    /// - Parameter hasEnergyUnit: whether the name, the cells or a column of units say Wh or kWh.
    func meaning(hasEnergyUnit: Bool) -> ColumnMeaning {
        ColumnEvidence(name: self, hasUnit: hasEnergyUnit).meaning
    }

    /// What a cell says of its row, such as `Electric usage`; nil if it says nothing. Only plain
    /// words for flows count, since a site may well be called "House 4".
    var meaningOfLabel: ColumnMeaning? {
        let flows: [(Vocabulary, ColumnMeaning)] = [
            (.consumption, .consumption), (.exchange, .grid), (.otherSource, .otherSource),
            (.generation, .generation), (.solar, .generation),
        ]
        return flows.first { $0.0.matches(self) }?.1
    }

    /// The OBIS codes of a utility's registers for import and export.
    var hasGridRegister: Bool {
        folded.contains(".8.") && folded.contains(/(?:^|[^0-9.])[12]\.8\.[0-9]/)
    }

    var isSolar: Bool { Vocabulary.solar.matches(self) }

    /// Whether a word could turn the name into something else. Numbers of models cannot.
    var hasUnknownWords: Bool {
        terms.contains { term in
            term.count > 1 && EnergyUnit(term) == nil && !numbered.contains(term)
                && !Vocabulary.harmless.contains { $0.matches(term) }
        }
    }
}
