import Localization

/// A unit that the file states always counts. The user's only fills in for a missing one.
extension ReadColumns {
    /// Whether the values are mean power in some rows or all.
    var hasPower: Bool { conversions.contains(where: \.isPower) }

    var conversions: [ConvertedUnit] {
        let used: Set<ConvertedUnit> = Set(energies.compactMap(\.conversion))
            .union(rowUnits.values.compactMap(\.conversion))
        return ConvertedUnit.allCases.filter(used.contains)
    }

    /// Takes a missing unit from the title.
    ///
    /// Readings are never converted, so a column in another unit is refused by that unit's name.
    mutating func settleUnits(_ head: TableHead) throws(IntakeError) {
        if !hasUnit, head.unitColumn == nil, let title = head.unitTitle, let unit = title.unit {
            for (index, energy) in energies.enumerated()
            where !energy.hasUnit && head.columns[energy.column].name.otherUnit == nil {
                energies[index].unit = unit
                energies[index].label = title.text
            }
        }
        for energy in energies where energy.unit == nil && energy.device == nil && unit == nil {
            var stated: String? = head.columns[energy.column].name.otherUnit
            if stated == nil { stated = head.columns[energy.column].conversion?.rawValue }
            if stated == nil, let place = head.unitColumn {
                let texts: [String] = head.columns[place].texts.sorted()
                // Rows of several quantities are judged one by one.
                if texts.count > 1 { unit = place } else { stated = texts.first }
            }
            if let stated { throw .otherUnit(stated, column: names[energy.column]) }
        }
    }

    /// - Returns: whether the user's unit has taken the place of a label that is not understood.
    private mutating func replacesUnclearUnits(_ options: ReadOptions) throws(IntakeError) -> Bool {
        var isReplaced: Bool = false
        func settled(_ energy: Energy, _ text: String, isLabel: Bool) throws(IntakeError) -> Energy
        {
            let label: ColumnName = .init([text])
            if let scaled = label.scaledUnit {
                throw .otherUnit(scaled, column: names[energy.column])
            }
            guard label.hasUnclearUnit(isLabel: isLabel) else { return energy }
            guard options.unit != nil || options.convertedUnit != nil else {
                throw .ask(
                    Phrase(
                        "The unit in “{text}” is not clear. Specify the unit of the values.",
                        ["text": text.cell]), remedy: .set(.unit))
            }
            isReplaced = true
            var energy: Energy = energy
            energy.unit = options.unit
            energy.conversion = options.convertedUnit
            return energy
        }
        let isLabel: Bool = unit.map { ColumnName([names[$0]]).has(ColumnName.unit) } == true
        for (text, energy) in rowUnits {
            rowUnits[text] = try settled(energy, text, isLabel: isLabel)
        }
        for (index, energy) in energies.enumerated() where energy.device == nil || isConsumption {
            energies[index] = try settled(
                energy, energy.label ?? names[energy.column], isLabel: false)
        }
        return isReplaced
    }

    /// - Throws: a question if the user specified a unit, and the file states another throughout;
    ///   or if the unit has a scale.
    mutating func checkUnit(_ options: ReadOptions, _ head: [TableRecord]) throws(IntakeError) {
        for title in head.prefix(while: { $0.line < headerLine }).map(\.name)
        where zip(title.terms, title.terms.dropFirst()).contains(where: {
            ["in", "en", "em"].contains($0) && ColumnName.scales.contains($1)
        }) {
            throw .otherUnit(title.text, column: name(energies.first?.column) ?? "")
        }
        if !isOwn, try replacesUnclearUnits(options) { return }
        guard let specified = options.unit?.symbol ?? options.convertedUnit?.rawValue else {
            return
        }
        var stated: [String?] = energies.map { $0.conversion?.rawValue ?? $0.unit?.symbol }
        if let unit {
            let texts: Set<String> = Set(head.filter { $0.line > headerLine }.map { $0.text(unit) })
            stated = texts.sorted().map { ColumnName([$0]) }.map {
                $0.unit?.symbol ?? $0.convertedUnit?.rawValue
            }
        }
        guard !stated.contains(nil), !stated.contains(specified), case let first?? = stated.first
        else { return }
        throw .ask(
            Phrase(
                "The file's unit is {stated}, not {specified}. If the file is wrong, correct it.",
                ["stated": first, "specified": specified]), remedy: .set(.unit, to: ""))
    }
}

extension TableHead {
    /// The column that is called unit and names one, preferably of energy.
    var unitColumn: Int? {
        let tests: [(ColumnName) -> Bool] = [
            { $0.unit != nil }, { $0.convertedUnit?.isPower == false }, { $0.otherUnit != nil },
        ]
        return tests.lazy.compactMap { test in
            columns.firstIndex { column in
                column.name.has(ColumnName.unit) && !Vocabulary.bill.matches(column.name)
                    && !column.name.has(["price", "rate"])
                    && column.texts.contains { test(ColumnName([$0])) }
            }
        }.first
    }

    /// The one unit that the preamble states for the rows, and not for a figure of its own.
    var unitTitle: ColumnName? {
        // A title directly above the header has become a part of the first column's name.
        var found: [ColumnName] = columns.prefix(1).filter { $0.times > 0 && $0.name.unit != nil }
            .map(\.name)
        for (index, title) in titles.enumerated() {
            let hasFigure: Bool = title.fields.contains { TableHead.isNumber($0.trimmed) }
            for place in title.fields.indices.prefix(30) {
                let cell: ColumnName = ColumnName([title.text(place)])
                let above: String = index > 0 ? titles[index - 1].text(place) : ""
                let isLabelled: Bool = ColumnName([title.text(place - 1), above, cell.text])
                    .has(ColumnName.unit)
                let isAlone: Bool = cell.terms.count == 1 && cell.text.count > 1
                let isCaption: Bool =
                    !hasFigure && cell.statesUnit
                    && (["(", "[", " in "].contains(where: cell.folded.contains) || isAlone)
                    && !cell.has(ColumnName.event) && !cell.isTotal
                    && (cell.scaledUnit != nil
                        || !cell.text.withoutUnitExplanation.contains(/(?i)[0-9] ?[kmg]?w/))
                // The numbers in "Channel,1,E1,kWh,Consumption" are no figures.
                let isOfChannel: Bool =
                    isAlone && cell.unit != nil && !TableHead.isNumber(title.text(place - 1))
                    && ColumnName([title.text(place + 1)]).isConsumption
                    && title.text(place + 2).isEmpty
                if isCaption || isOfChannel
                    || isLabelled && (cell.statesUnit || cell.unreadUnit != nil)
                {
                    found.append(cell)
                }
            }
        }
        return Set(found.map { $0.unit?.symbol ?? $0.otherUnit }).count == 1 ? found.first : nil
    }
}
