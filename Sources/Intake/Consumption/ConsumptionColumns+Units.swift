/// Finds the unit of consumption, which utilities also put in labels and in the preamble.
extension ConsumptionColumns {
    /// Call it before the columns of energy are chosen.
    mutating func findUnitColumn(_ head: TableHead, _ options: ReadOptions) {
        guard read.unit == nil else { return }
        // "Active Import Interval (kW)" states a unit, but the status "W" does not.
        let labels: Int? = head.columns.firstIndex { column in
            let names: [ColumnName] = column.texts.map { ColumnName([$0]) }
            return column.numbers == 0 && column.times == 0 && column.blanks == 0
                && names.contains { $0.statesUnit && $0.text.count > 1 }
                && names.allSatisfy { $0.statesUnit || $0.isNoElectricity }
        }
        read.unit = [head.unitColumn, labels].compactMap(\.self).first { options.roles[$0] == nil }
    }

    /// Gives each column of energy the unit of its header, or else that of the preamble.
    mutating func assignUnits(_ head: TableHead) throws(IntakeError) {
        let title: ColumnName? = read.unit == nil ? Self.unitTitle(in: head.titles) : nil
        for index in read.energies.indices where read.energies[index].unit == nil {
            let energy: ReadColumns.Energy = read.energies[index]
            let own: ColumnName = slotName ?? head.columns[energy.column].name
            guard let stating = own.otherUnit == nil ? title : own else { continue }
            if let unit = stating.unreadUnit {
                throw .question(.otherUnit(unit, column: read.names[energy.column]))
            }
            read.energies[index].unit = stating.unit
            read.energies[index].conversion = stating.convertedUnit
        }
        // The column of units then belongs to another quantity, such as the peak demand.
        if let place = read.unit, read.energies.allSatisfy(\.hasUnit),
            !head.columns[place].texts.contains(where: { EnergyUnit($0) != nil })
        {
            read.unit = nil
        }
    }

    /// Leaves out the rows of other flows, and notes the units of the remaining ones.
    mutating func readLabels(_ table: TableFile, _ options: ReadOptions) throws(IntakeError) {
        var found: RowLabels = try RowLabels(table, self)
        // Each round reads the whole file.
        while read.excluded.count < 4, let exclusion = found.exclusion,
            read.excluded[exclusion.column] == nil
        {
            read.excluded[exclusion.column] = exclusion.texts
            found = try RowLabels(table, self)
        }
        try found.check()
        if let place = read.unit {
            for text in found.texts[place, default: []] {
                let label: ColumnName = ColumnName([text])
                guard label.statesUnit else { continue }
                read.rowUnits[text] = .init(
                    column: place, unit: label.unit, conversion: label.convertedUnit)
            }
        }
        try read.checkUnit(options, table.head())
        for index in read.energies.indices where !read.energies[index].hasUnit {
            read.energies[index].conversion = options.convertedUnit
        }
    }

    /// The one unit that the preamble states for the rows, and not for a figure of its own.
    private static func unitTitle(in titles: [TableRecord]) -> ColumnName? {
        var found: [ColumnName] = []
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
                if isCaption || isLabelled && (cell.statesUnit || cell.unreadUnit != nil) {
                    found.append(cell)
                }
            }
        }
        return Set(found.map { $0.unit?.symbol ?? $0.otherUnit }).count == 1 ? found.first : nil
    }
}
