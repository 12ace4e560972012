import Localization

/// The steps in which a file of consumption differs from one of readings.
extension ReadFile {
    /// Settles everything that the rows leave open.
    mutating func surveyConsumption(isNamed: Bool) throws(IntakeError) {
        let options = reader.options
        guard columns.hasUnit || options.unit != nil else {
            throw .question(
                .unitMissing(column: columns.name(columns.energies.first?.column) ?? ""))
        }
        try findForms(options)
        try findHourNumbers()
        try sortDayColumns()
        try findZonesAndEnds()
        try addRows()
        try survey()
        if let firstProblem { throw .row(firstProblem, in: table) }
        guard series.count <= ConsumptionFile.siteLimit else {
            throw table.unsuitable(
                Phrase("This file has over {limit} sites.", ["limit": ConsumptionFile.siteLimit]))
        }
        try findConsumptionKind(isNamed: isNamed)
        try surveyCounterParts()
        try findClosingTimes()
        try findLengths(options)
    }

    private mutating func findZonesAndEnds() throws(IntakeError) {
        guard columns.zone != nil || columns.end != nil && columns.end?.clock == nil else { return }
        var ends = PeriodEnds()
        try forEachRecord { record in
            guard reader.isChosen(record), !reader.isRemark(record) else { return true }
            let zone = record.text(columns.zone)
            if reader.zones[zone] == nil, reader.zones.count < ConsumptionFile.siteLimit {
                reader.zones[zone] = try? Zone.named(zone)
            }
            if let end = columns.end, end.clock == nil, !record.text(end.column).contains(":") {
                for case .value(let value) in (try? reader.read(record)) ?? [] { ends.add(value) }
            }
            return true
        }
        reader.hasWholeEnds = ends.areInclusive
    }

    /// Unlike the sun, a load can rise all day or all year, so a counter needs more evidence.
    private mutating func findConsumptionKind(isNamed: Bool) throws(IntakeError) {
        guard !columns.hasPower else { return }
        let isStated =
            reader.options.kind != nil || energyColumns.allSatisfy { ColumnName([$0]).isCounter }
        let rises = series.values.map(\.shape.rises).max() ?? 0
        guard isStated || !isNamed || rises >= 12 else { return }
        try findKind(reader.options)
        guard isStated || kind == .energy || kind == .counter && rises >= 24 else {
            throw .question(.counterOrEnergy)
        }
    }

    /// - Throws: a question if overlapping rows are of different types, such as hours and bills.
    func checkFlows(_ flows: [Int], ofLines lines: [Int]) throws(IntakeError) {
        guard !lines.isEmpty else { return }
        for place in flows {
            var all: Set<String> = []
            var overlapping: Set<String> = []
            try forEachRecord { record in
                guard reader.isChosen(record), !reader.isRemark(record) else { return true }
                all.insert(record.text(place))
                if lines.contains(record.line) { overlapping.insert(record.text(place)) }
                return all.count <= 2
            }
            // With a third type, neither answer would give all the energy.
            guard all.count == 2, overlapping == all, !all.contains("") else { continue }
            throw .question(.severalSeries(column: columns.names[place], texts: all.sorted()))
        }
    }

    /// - Parameter zones: in which times without an offset were read.
    func notes(on found: ConsumptionColumns, zones: Set<Zone>) -> [Phrase] {
        var notes = [
            Phrase(
                "Consumption is read from {columns}.",
                ["columns": PhraseValue.quoted(found.energyNames)])
        ]
        // The user may choose such a column, since a site can be called "Gas works".
        if let name = found.energyNames.first(where: { ColumnName([$0]).isNoElectricity }) {
            notes.append(
                Phrase("By its name, “{column}” is not electricity.", ["column": name.cell]))
        }
        notes += unitNotes + table.shapes.flatMap(\.notes)
        if let sheet = table.sheet {
            notes.append(Phrase("The sheet “{sheet}” is read.", ["sheet": sheet.cell]))
        }
        if let name = columns.name(found.covered?.column) {
            notes.append(
                Phrase("Other instruments cover the energy in “{column}”.", ["column": name.cell]))
        }
        let factors = [found.factors[.average], found.factors[.residual]].compactMap { $0?.name }
        if !factors.isEmpty {
            notes.append(
                Phrase(
                    "Emission factors are read from {columns}.",
                    ["columns": PhraseValue.quoted(factors)]))
        }
        if !found.unused.isEmpty {
            notes.append(
                Phrase("Not read: {columns}.", ["columns": PhraseValue.quoted(found.unused)]))
        }
        if !zones.isEmpty {
            let names = PhraseValue.abridged(zones.map(\.name).sorted())
            notes.append(Phrase("Dates and times are read in {zones}.", ["zones": names]))
        } else {
            notes.append(Phrase("The file states the offset of its times."))
        }
        return notes + rowNotes
    }

    private var unitNotes: [Phrase] {
        let isConverted: Bool =
            !columns.conversions.isEmpty
            && !(columns.energies + columns.rowUnits.values).contains { $0.unit != nil }
        let plain: [Phrase] =
            isConverted
            ? [] : [Phrase("The unit is {unit}.", ["unit": units.joined(separator: ", ")])]
        return plain
            + columns.conversions.map { unit in
                unit.isPower
                    ? Phrase(
                        "Values in {unit} are read as mean power, and multiplied by their period.",
                        ["unit": unit.rawValue])
                    : Phrase("Values in {unit} are converted to kWh.", ["unit": unit.rawValue])
            }
    }

    private var rowNotes: [Phrase] {
        var notes: [Phrase] = []
        if !columns.excluded.isEmpty {
            let labels = PhraseValue.quoted(columns.excluded.values.joined().sorted())
            notes.append(Phrase("Rows of {labels} are left out.", ["labels": labels]))
        }
        if columns.nettedValues > 0 {
            notes.append(
                Phrase(
                    "{values} negative values are read as exports, and count as 0.",
                    ["values": columns.nettedValues]))
        }
        if let name = columns.name(columns.meter) {
            notes.append(
                Phrase("Each meter in “{column}” counts as a site.", ["column": name.cell]))
        }
        if kind != .energy {
            notes.append(Phrase("The values are a counter; its increases are the consumption."))
        } else if columns.hasWindows {
            notes.append(Phrase("Each row has the energy of its own period."))
        } else {
            notes.append(
                isStampedAtEnd
                    ? Phrase("Each row's time is the end of its period.")
                    : Phrase("Each row's time is the start of its period."))
        }
        if let isInclusive = reader.hasWholeEnds, table.shapes.allSatisfy({ $0 is TimeSpellings }) {
            notes.append(
                isInclusive
                    ? Phrase("Periods include their end date.")
                    : Phrase("Periods stop before their end date."))
        }
        if blankRows > 0 {
            notes.append(
                Phrase(
                    "{count} blank value is left out.",
                    plural: "{count} blank values are left out.", count: blankRows))
        }
        if skippedRows > 0, addedLines.isEmpty {
            notes.append(
                Phrase(
                    "{count} row is left out: a total, a remark or not chosen.",
                    plural: "{count} rows are left out: totals, remarks or not chosen.",
                    count: skippedRows))
        }
        return notes
    }
}
