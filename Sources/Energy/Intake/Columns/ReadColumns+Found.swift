import Foundation

/// Columns that a file of somebody else has, found by their names and by what is in them.
extension ReadColumns {
    /// - Throws: ``IntakeError/question(_:)`` unless one column is evidently the generation,
    ///   ``IntakeError/unknownLayout(found:)`` if there is no time.
    init(_ head: TableHead, options: ReadOptions) throws(IntakeError) {
        names = head.columns.map(\.name.text)
        headerLine = head.firstLine - 1
        try findTimes(head, options)
        try assignTimes(options)
        try findClient(options)
        let taken = try findDetails(head, options)
        let names: [TableHead.Column] = head.columns.filter {
            !taken.contains($0.place) && $0.energyUnit == nil && !isFiltered($0.place)
                && $0.mayHaveNames(isConsumption: false)
        }
        device = try options.column(as: .device) ?? findDevice(head, among: names)
        findTexts(head, besides: taken.union([device]))
        try findEnergies(head, options, besides: taken.union([device]))
        try settleUnits(head)
    }

    private func findDevice(_ head: TableHead, among free: [TableHead.Column]) -> Int? {
        func named(_ words: Set<String>, isText: Bool = false) -> [Int] {
            free.filter { $0.name.has(words) && (!isText || $0.numbers == 0) }.map(\.place)
        }
        let all: [Int] =
            named(ColumnName.device) + named(ColumnName.name, isText: true)
            + named(ColumnName.supplyPoint) + named(ColumnName.customer, isText: true)
        return all.first { !numbersRows($0, head, beside: all) }
    }

    /// Whether a column called id differs in every row, although their times tell the rows apart.
    func numbersRows(_ place: Int, _ head: TableHead, beside others: [Int]) -> Bool {
        let names: Set<String> = ColumnName.device.union(ColumnName.site).subtracting(["id"])
        let column: TableHead.Column = head.columns[place]
        guard column.name.has(["id"]), !column.name.has(names),
            column.numbers > 1 || head.rowCount > 3
        else { return false }
        func distinct(_ places: [Int?]) -> Int { Set(head.rows.map { places.map($0.text) }).count }
        let time: [Int?] = [start?.column, start?.clock]
        return distinct([place]) == head.rowCount && distinct(time) > 1
            && distinct(time + [others.first { $0 != place }]) == head.rowCount
    }

    /// Finds the row filter and the columns of units and zones, after the times.
    ///
    /// - Returns: all columns that have a role so far.
    mutating func findDetails(
        _ head: TableHead, _ options: ReadOptions
    ) throws(IntakeError) -> Set<Int?> {
        try findConditions(options)
        unit = head.columns.firstIndex { column in
            column.name.has(ColumnName.unit)
                && !column.texts.isEmpty && column.texts.allSatisfy { EnergyUnit($0) != nil }
        }
        zone = head.columns.firstIndex { column in
            column.name.has(ColumnName.zone) && column.texts.contains { Zone($0) != nil }
        }
        if let place = unit, options.roles[place] != nil { unit = nil }
        if let place = zone, options.roles[place] != nil { zone = nil }
        return Set([start?.column, start?.clock, end?.column, end?.clock, unit, zone, client])
            .union(options.roles.keys.map(Optional.some))
    }

    /// A row counts if each filtered column has one of the texts that the user chose.
    mutating func findConditions(_ options: ReadOptions) throws(IntakeError) {
        var texts: [Int: [String: String]] = [:]
        for (name, text) in options.only {
            let place = try column(named: name)
            for part in [text] + text.components(separatedBy: ReadColumns.plus) {
                texts[place, default: [:]][part.nameKey] = part
            }
        }
        conditions = texts.sorted { $0.key < $1.key }.map { (column: $0, texts: $1) }
    }
}
