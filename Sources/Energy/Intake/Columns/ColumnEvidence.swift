import Foundation

/// The one table that says what a column of numbers holds, in readings and in consumption.
struct ColumnEvidence {
    /// The strongest evidence decides. Within one strength, the order only chooses the label.
    enum Strength: Comparable {
        /// The name says nothing.
        case none
        /// Cells or signs that suggest something else.
        case hint
        case generation
        /// Words such as "grid" or "battery", which make "solar" a part of something.
        case flow
        /// Words that rule out the measured electricity of any flow.
        case origin
        /// Words for something that is not electrical energy.
        case quantity
        /// The user's choice of the column overrules everything but its unit.
        case unit
    }

    private typealias Rule = (
        strength: Strength, meaning: ColumnMeaning, applies: @Sendable (ColumnEvidence) -> Bool
    )

    private static let table: [Rule] = [
        (.unit, .relative, { $0.name.isPerSize }),
        (.unit, .reactive, { $0.has(.reactive) }),
        (.unit, .noEnergy, { $0.isConsumption && $0.name.hasForeignUnit }),
        (.quantity, .heat, { $0.isOtherCarrier && $0.has(.heat) }),
        (.quantity, .otherSource, { $0.isOtherCarrier }),
        (.quantity, .noEnergy, { $0.isConsumption && $0.name.isNoElectricity }),
        (.quantity, .noEnergy, { $0.describesRow }),
        (.quantity, .power, { !$0.hasUnit && ($0.name.has(["w", "kw", "mw"]) || $0.has(.power)) }),
        (.quantity, .power, { $0.isPower && ($0.name.has(ColumnName.event) || $0.has(.rating)) }),
        (.quantity, .noEnergy, { !$0.hasUnit && $0.name.isMeasurement }),
        (.quantity, .relative, { $0.has(.relative) }),
        (
            .origin, .plan,
            { $0.has(.plan) && !$0.isMeanPower || $0.name.folded.contains("last year") }
        ),
        (.origin, .otherSource, { $0.has(.otherSource) }),
        (.flow, .grid, { $0.name.hasGridRegister }),
        (.flow, .consumption, { $0.has(.consumption) }),
        (.flow, .grid, { $0.has(.exchange) }),
        (.flow, .battery, { $0.has(.battery) }),
        (.flow, .grid, { $0.has(.grid) }),
        (.flow, .consumption, { $0.has(.premises) }),
        (.flow, .heat, { $0.has(.heat) }),
        (.generation, .generation, { $0.has(.solar) || $0.has(.generation) }),
        (.hint, .noEnergy, { !$0.hasUnit && $0.hasSerialNumbers && $0.name.hasUnknownWords }),
        (.hint, .grid, { $0.isConsumption && $0.name.isOutflow }),
        (.none, .unknown, { $0.name.hasUnknownWords && !$0.isMeanPower }),
    ]

    let name: ColumnName
    /// Whether its unit is one that this kind of file may have.
    var hasUnit: Bool
    var isConsumption: Bool = false
    var isPower: Bool = false
    var hasSerialNumbers: Bool = false

    var meaning: ColumnMeaning {
        guard let rule = strongest else { return .energy }
        let isFromPanels: Bool =
            rule.strength == .flow && rule.meaning != .heat
            && zip(name.terms, name.terms.dropFirst()).contains {
                Vocabulary.solar.matches($0) && Vocabulary.towards.matches($1)
            }
        return isFromPanels ? .partOfGeneration : rule.meaning
    }

    var mayBeChosen: Bool { strongest?.strength != .unit }

    private var strongest: Rule? {
        Self.table.reduce(nil) { best, rule in
            if let best, best.strength >= rule.strength { return best }
            return rule.applies(self) ? rule : best
        }
    }

    private func has(_ words: Vocabulary) -> Bool { words.matches(name) }
    private var isOtherCarrier: Bool { isConsumption && name.isOtherCarrier }
    private var isMeanPower: Bool { isPower && name.has(["average", "avg", "mean"]) }

    private var describesRow: Bool {
        isConsumption && !hasUnit && !has(.plainConsumption)
            && name.has(ColumnName.supplyPoint.union(ColumnName.detail))
    }
}

extension TableHead.Column {
    private static let numberWords: Set<String> = [
        "id", "no", "nr", "number", "code", "serial", "sn", "key",
    ]

    /// - Parameter isInWatts: whether a column without a unit is taken for mean power.
    func evidence(isConsumption: Bool, isInWatts: Bool = false) -> ColumnEvidence {
        guard isConsumption else { return ColumnEvidence(name: name, hasUnit: energyUnit != nil) }
        // A meter's "A+" is active energy, not amperes.
        let isActive: Bool =
            name.folded.hasSuffix("a+") && !Vocabulary.noEnergy.matches(name)
            && !Vocabulary.power.matches(name)
        let areLong: Bool = texts.allSatisfy { $0.count >= 7 && $0.allSatisfy(\.isNumber) }
        return ColumnEvidence(
            name: name, hasUnit: energyUnit != nil || convertedUnit != nil || isInWatts || isActive,
            isConsumption: true, isPower: convertedUnit?.isPower == true || isInWatts,
            hasSerialNumbers: repeats > 0 && areLong)
    }

    /// Whether its cells can name devices or sites. "Plant" can, but not "Plant availability".
    func mayHaveNames(isConsumption: Bool) -> Bool {
        guard !texts.isEmpty, !name.has(["status", "state", "alarm", "fault", "error", "mode"]),
            !texts.allSatisfy({ $0.hasSuffix("%") || $0.contains("°") })
        else { return false }
        guard isNumeric else { return true }
        guard energyUnit == nil else { return false }
        // "Main meter" has consumption, and "Geração da usina" generation.
        let isNoun: Bool =
            name.words.count == 1
            || !isConsumption && name.terms.suffix(1).allSatisfy(ColumnName.device.contains)
                && !name.isMeasurement && !Vocabulary.generation.matches(name)
        return name.has(Self.numberWords.union(ColumnName.name))
            || isNoun && texts.allSatisfy { $0.allSatisfy(\.isNumber) }
    }
}
