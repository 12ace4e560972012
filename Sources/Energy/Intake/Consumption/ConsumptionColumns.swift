import Localization
import Primitives

/// The columns of a consumption file: those that readings have too, and the facts about sites.
struct ConsumptionColumns {
    let table: TableFile
    private(set) var head: TableHead
    private(set) var options: ReadOptions
    var read = ReadColumns()
    /// Whether the user chose the column of energy, and whether its name says consumption.
    var isChosen = false
    var isNamed = false
    /// The names of columns of numbers that are not read.
    var unused: [String] = []
    let country: Int?
    let factors: [FactorColumn.Kind: FactorColumn]
    /// Nil if the file has none.
    let header: TableRecord?
    private(set) var covered: ReadColumns.Energy?
    /// Columns that name the flow of each row, unless the user chose rows by them.
    private(set) var flows: [Int] = []
    /// All columns of text, those that name flows first.
    private(set) var labels: [Int] = []
    /// A column with the numbers of meters, beside that of the sites.
    private(set) var meters: Int?
    /// The words that the headers share, if the columns are the times of a day.
    var slotName: ColumnName?

    var energyNames: [String] { read.energies.compactMap { read.name($0.column) } }

    init(_ table: TableFile, _ options: ReadOptions) throws(IntakeError) {
        let records = try Self.head(of: table)
        guard let head = TableHead(records, of: table) else {
            throw TableHead.dayNumber(in: records).map { .dayNumbers($0) }
                ?? .unknownLayout(found: [])
        }
        self.table = table
        self.head = head
        self.options = options
        let above = records.filter { $0.line < head.firstLine }
        header = above.last.flatMap { $0.fields.count > 1 ? $0 : nil }
        read.names = head.columns.map(\.name.text)
        read.headerLine = above.last?.lastLine ?? 0
        read.isConsumption = true
        factors = try FactorColumn.all(in: read.names)
        country = head.columns.lastIndex {
            $0.name.has(ColumnName.country) && $0.times == 0
                && FactorColumn($0.name.text, at: $0.place) == nil
        }
        self.options.roles = options.roles.filter { head.columns.indices.contains($0.key) }
        try findColumns(below: above)
    }

    private mutating func findColumns(below above: [TableRecord]) throws(IntakeError) {
        try findTimes()
        if above.count > 1, read.daySlots(in: head, options).isEmpty, let problem = misreadHeader {
            throw .row(problem, in: table)
        }
        var taken = try read.findDetails(head, options)
        findUnitColumn()
        taken.formUnion([country, read.unit] + factors.values.map(\.place))
        let chosen = try read.columns(named: options.columns) + options.columns(as: .consumption)
        var free = head.columns.filter { !taken.contains($0.place) && !chosen.contains($0.place) }
        try findSite(among: free)
        free.removeAll { $0.place == read.device }
        try findCovered(among: free)
        free.removeAll { $0.place == covered?.column }
        findFlows(among: free)
        try findEnergies(among: free, chosen: chosen)
        try assignUnits()
        findLabels(among: free.map(\.place))
        try checkReactiveUnit()
        try checkTitles(above)
        try readLabels()
        guard read.device == nil, read.energies.allSatisfy({ $0.device == nil }) else { return }
        if let country, options.deviceExternalID == nil {
            read.device = country
        } else {
            read.site = options.deviceExternalID ?? ExternalID(site: ConsumptionFile.unnamedSite)
        }
    }

    /// Spreadsheets pad a title with empty cells, which would make it a part of a column's name.
    private static func head(of table: TableFile) throws(IntakeError) -> [TableRecord] {
        let records = try table.head().prefix(TableHead.limit)
        let titles = records.prefix { $0.isTitle }
        return titles.map { TableRecord(line: $0.line, fields: [$0.text(0)]) }
            + records.dropFirst(titles.count)
    }

    private mutating func findTimes() throws(IntakeError) {
        for (place, column) in head.columns.enumerated() {
            let isNamed = column.name.has(ColumnName.start.union(ColumnName.end))
            let isNumber = column.numbers >= column.times
            if place > 0, isNumber,
                column.energyUnit != nil || !isNamed && !column.name.has(ColumnName.date)
            {
                // 2026.5 kWh is not May 2026, nor a meter's number a Unix time.
                head.columns[place].times = 0
            } else if column.times > 0 && !isNumber
                || ["start", "end"].contains(column.name.folded) && column.clocks == 0
            {
                // A mistyped time is a fault of its row, also in a short file.
                head.columns[place].times = column.filled
            }
        }
        try read.findTimes(head, options)
        try read.assignTimes(options)
    }

    /// A first row with an invalid time looks like the last row of the header.
    private var misreadHeader: RowProblem? {
        guard let header, !header.isTotal, let place = read.start?.column,
            header.fields.contains(where: { TableHead.isAmount($0) }),
            !ColumnName([header.text(place)]).has(
                ColumnName.date.union(ColumnName.start).union(CalendarColumns.months))
        else { return nil }
        return header.problem(WrittenTime.malformed(header.text(place)).message)
    }

    private mutating func findSite(among free: [TableHead.Column]) throws(IntakeError) {
        let numeric = free.filter { $0.numbers > 0 }
        let possible = free.filter { column in
            let name: ColumnName = column.name
            let isAdded = read.conditions.contains { $0 == column.place && $1.count > 1 }
            guard column.mayHaveNames(isConsumption: true), !name.has(ColumnName.flow)
            else { return false }
            guard !isAdded || name.has(ColumnName.site) else { return false }
            guard column.isNumeric else { return true }
            // The only numbers are the energy, and a column "Office" has that of one site.
            return (numeric.count > 1 || !options.columns.isEmpty)
                && !["office", "store", "plant"].contains(name.folded)
        }
        let ranks = [ColumnName.site, ColumnName.name, ColumnName.device, ColumnName.supplyPoint]
        let ranked = ranks.flatMap { words in possible.filter { $0.name.has(words) }.map(\.place) }
        let sites = ranked.filter { !read.numbersRows($0, head, beside: ranked) }
        read.device = try options.column(as: .device) ?? sites.first
        // Meters with names such as "Main" and "Kitchen" may count the same energy twice.
        meters = sites.first { place in
            let column = head.columns[place]
            return place != read.device && column.name.has(ColumnName.supplyPoint.union(["meter"]))
                && column.texts.count > 1 && !column.name.isConsumption
                && column.texts.allSatisfy { $0.count(where: \.isNumber) >= 5 }
        }
    }

    /// Whether a site has meters whose times overlap, so that each must become a site.
    func hasParallelMeters() throws(IntakeError) -> Bool {
        guard meters != nil else { return false }
        var apart: ConsumptionColumns = self
        apart.read.meter = meters
        let file: ReadFile = try .init(consumption: apart)
        var ends: [Substring: Int] = [:]
        for (id, survey) in file.series.all.sorted(by: { $0.survey.first < $1.survey.first }) {
            let site: Substring = id.folded[..<(id.folded.lastIndex(of: "(") ?? id.folded.endIndex)]
            let end: Int = survey.covered.map { Int($0.upperBound.rawValue) } ?? survey.last
            guard let earlier = ends.updateValue(end, forKey: site) else { continue }
            if earlier >= survey.first || file.kind != .energy { return true }
        }
        return false
    }

    private mutating func findLabels(among free: [Int]) {
        let others: [Int] = [read.unit, read.device].compactMap(\.self) + free
        labels = (flows + others.filter { !flows.contains($0) }).filter { place in
            let column = head.columns[place]
            return place == read.unit
                || column.numbers + column.times + column.clocks == 0
                    && (!column.texts.isEmpty || flows.contains(place))
                    && !read.energies.contains { $0.column == place }
        }
    }

    private mutating func findCovered(among free: [TableHead.Column]) throws(IntakeError) {
        let found = free.filter { column in
            column.name.has(ColumnName.covered)
                && (column.energyUnit != nil
                    || column.name.words.isSubset(of: ColumnName.covered.union(["by"])))
        }
        guard found.count < 2 else {
            throw table.unsuitable(
                Phrase(
                    "Add up the energy that other instruments cover in one column: {columns}.",
                    ["columns": PhraseValue.abridged(found.map(\.name.text.cell))]))
        }
        covered = found.first.map { .init(column: $0.place, unit: $0.energyUnit) }
        read.otherNumbers = found.map(\.place)
    }

    private mutating func findFlows(among free: [TableHead.Column]) {
        flows = free.filter { $0.name.has(ColumnName.flow) && !$0.name.has(ColumnName.site) }
            .map(\.place).filter { !read.isFiltered($0) }
        guard read.hasWindows else { return }
        read.kind = flows.first { place in
            let texts = head.columns[place].texts
            return !texts.isEmpty && texts.allSatisfy { (try? RowReader.kind($0)) != nil }
        }
    }

    /// If the file's only unit is one such as kvarh, no choice of a column or unit overrules it.
    private func checkReactiveUnit() throws(IntakeError) {
        guard !read.hasUnit, !head.titles.contains(where: \.name.statesUnit),
            let title = head.titles.first(where: { $0.name.folded.contains("varh") })
        else { return }
        throw .noElectricity(quotation(title))
    }

    private func quotation(_ title: TableRecord) -> Phrase {
        Phrase(
            "Line {line} says “{text}”.",
            ["line": String(title.line), "text": title.name.text.cell])
    }

    /// Under a neutral name, the other headers and the titles can show that it is generation.
    private func checkTitles(_ above: [TableRecord]) throws(IntakeError) {
        guard !isChosen, let header else { return }
        let titles: [TableRecord] = above.dropLast()
        if !(titles.map(\.name) + [ColumnName(energyNames)]).contains(
            where: Vocabulary.electricity.matches),
            let title = titles.first(where: {
                $0.name.isOtherCarrier || Vocabulary.reactive.matches($0.name)
            })
        {
            throw .ask(
                quotation(title),
                Phrase("Use a file of the electricity that your sites consumed."),
                Phrase("Choose the column only if that text is misleading."), remedy: .set(.column))
        }
        guard !isNamed, !titles.contains(where: \.name.isConsumption) else { return }
        if let title = titles.filter({ !$0.name.isNoticeOnConsumption }).first(where: {
            $0.name.meaningOfLabel == .generation
                || $0.name.isOutflow && !$0.name.folded.contains("export")
        }) {
            throw .generation(quotation(title), columns: energyNames)
        }
        let names = header.fields.map(\.trimmed).joined(separator: ",")
        // Some utilities call their meter a device.
        let isOfUtility: Bool = header.name.has(["nmi", "mpan", "esiid", "icp"])
        if ColumnName([header.text(read.device)]).has(ColumnName.generator) && !isOfUtility
            || ReadColumns.ownHeaders.contains(names)
        {
            throw .generation(
                Phrase("Its header is that of meter readings: “{text}”.", ["text": names.cell]),
                columns: energyNames)
        }
    }
}
