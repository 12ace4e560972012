import Localization

/// Chooses the sheet of a workbook by its rows and its name.
extension TableFile {
    /// The table of readings, in the shape that ``ReadFile`` reads.
    package func forReadings(_ options: ReadOptions) throws(IntakeError) -> TableFile {
        try choosingSheet(options) { name in
            let meaning: ColumnMeaning = name.meaning(hasEnergyUnit: true)
            // A sheet may well be called "Export", "House 4" or "Production and consumption".
            return [.plan, .heat].contains(meaning) || TextEvidence.isOtherEnergy(name)
        }
    }

    /// The table of consumption, with a row for each period.
    package func forConsumption(_ options: ReadOptions) throws(IntakeError) -> TableFile {
        var table: TableFile = try choosingSheet(options) {
            $0.isNoElectricity || Vocabulary.plainPlan.matches($0) || $0.has(["plan"])
                || $0.meaningOfLabel == .generation
        }
        guard table.shapes.isEmpty else { return table }
        // Each stage needs the result of the earlier ones: one table, then a time in each row.
        table.apply(try ChannelBlocks(table.head(), of: table))
        table.apply(DaySections(try table.head()))
        table.apply(TimeSpellings(try table.head(), zone: options.timeZone))
        let head: [TableRecord] = try table.head()
        table.apply(ExportSections(head))
        table.apply(
            YearColumns(head), YearSections(head, sheet: table.sheet, year: options.year),
            CalendarColumns(head))
        return table
    }

    /// Adds the first of some shapes that exclude each other.
    mutating func apply(_ found: (any TableShape)?...) {
        shapes += found.compactMap(\.self).prefix(1)
    }

    /// - Parameter isDoubtful: whether a sheet's name suggests other values than those wanted.
    /// - Throws: a question if several sheets have dated values, or the only one is doubtful.
    func choosingSheet(
        _ options: ReadOptions, isDoubtful: (ColumnName) -> Bool
    ) throws(IntakeError) -> TableFile {
        guard options.sheet == nil, !isSheetChosen, let workbook else {
            return try opening(sheet: options.sheet).reshaped(options)
        }
        var fitting: [String] = []
        try workbook.forEachTable(named: nil, rowLimit: 100) { sheet, bytes in
            var sample: TableFile = self
            sample.content = .workbook(sheet: sheet, bytes)
            if sample.hasDatedValues(options) { fitting.append(sheet) }
            return true
        }
        let likely: [String] = fitting.filter { !isDoubtful(ColumnName([$0])) }
        if fitting.count < 2, likely == fitting {
            return try opening(sheet: fitting.first).reshaped(options)
        }
        let list: PhraseValue = .quoted(fitting)
        throw .ask(
            fitting.count > 1
                ? Phrase("Several sheets have dated values: {sheets}.", ["sheets": list])
                : Phrase("The name of the sheet {sheet} suggests other values.", ["sheet": list]),
            Phrase("Choose a sheet only if it has the measured electricity that you mean."),
            remedy: .choose([.init(.sheet, likely.count == 1 ? likely[0] : nil, among: fitting)]))
    }

    /// Another sheet of the same workbook. A file that is no workbook stays as it is.
    package func opening(sheet wanted: String?) throws(IntakeError) -> TableFile {
        guard let wanted, let workbook else { return self }
        var table: TableFile = self
        table.isSheetChosen = true
        guard wanted != sheet else { return table }
        table.content = try workbook.content(ofSheet: wanted)
        table.shapes = []
        return table
    }

    private func hasDatedValues(_ options: ReadOptions) -> Bool {
        // A sheet whose periods are unclear gets its own message once it is chosen.
        guard let records = try? reshaped(options).head() else { return true }
        guard CalendarColumns(records) == nil else { return true }
        guard let head = TableHead(records) else { return false }
        return head.columns.contains { $0.isMostly($0.times) }
            && head.columns.contains {
                // The values may start further down.
                $0.name.statesUnit && $0.filled == 0
                    || $0.isNumeric && $0.times < $0.numbers
                        && $0.name.meaning(hasEnergyUnit: $0.name.statesUnit) != .noEnergy
            }
    }
}
