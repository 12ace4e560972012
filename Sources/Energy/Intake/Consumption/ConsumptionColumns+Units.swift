/// Finds the unit of consumption, which utilities also put in labels and in the preamble.
extension ConsumptionColumns {
    /// Call it before the columns of energy are chosen.
    mutating func findUnitColumn() {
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
    mutating func assignUnits() throws(IntakeError) {
        // Of several columns of units, each belongs to the values before it.
        if read.unit != nil, let last = read.energies.last?.column, last + 1 < head.columns.count,
            read.names[last + 1] == read.name(read.unit)
        {
            read.unit = last + 1
        }
        let title: ColumnName? = read.unit == nil ? head.unitTitle : nil
        for index in read.energies.indices where read.energies[index].unit == nil {
            let energy: ReadColumns.Energy = read.energies[index]
            let own: ColumnName = slotName ?? head.columns[energy.column].name
            if own.otherUnit == nil, let conversion = head.columns[energy.column].conversion {
                read.energies[index].conversion = conversion
                continue
            }
            guard let stating = own.otherUnit == nil ? title : own else { continue }
            if let unit = stating.unreadUnit {
                throw .otherUnit(unit, column: read.names[energy.column])
            }
            read.energies[index].unit = stating.unit
            read.energies[index].label = stating.text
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
    mutating func readLabels() throws(IntakeError) {
        var found: RowLabels = try .init(self)
        // Each round reads the whole file.
        while read.excluded.count < 4, let exclusion = found.exclusion,
            read.excluded[exclusion.column] == nil
        {
            read.excluded[exclusion.column] = exclusion.texts
            found = try RowLabels(self)
        }
        try found.check()
        if found.areAllConsumption { isNamed = true }
        // A day's or a month's net figure hides what was consumed.
        if let start = read.start, !read.isSum,
            start.clock != nil || head.columns[start.column].hasTimeOfDay || slotName != nil
        {
            read.nettedValues = found.nettedValues
        }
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
}
