import Localization
import OrderedCollections

/// A table with a column for each month or day. Its rows are sites, years or hours.
struct PeriodColumns: TableShape {
    /// Each further column is copied for every period, which must not multiply a file's size.
    private static let columnLimit: Int = 60

    private let header: TableRecord
    /// The column of each measure, by period.
    private var periods: OrderedDictionary<PeriodHeading.Period, [String: Int]> = [:]
    private var measures: OrderedSet<String> = []
    /// The columns that describe a whole row.
    private var kept: [Int] = []
    private var names: [String] = []
    private let yearColumn: Int?
    private var year: String = ""
    /// The sums of the first period's values: of all rows, and since the last subtotal.
    private var sums: [UInt128] = [0, 0]
    private(set) var notes: [Phrase] = []

    /// Nil for any other table.
    ///
    /// - Parameter year: of months for which neither a column, a title nor the sheet names one.
    init?(_ head: [TableRecord], of table: TableFile, year: Int?) throws(IntakeError) {
        guard let index = Self.headerIndex(in: head) else { return nil }
        header = head[index]
        yearColumn = header.fields.firstIndex {
            CalendarColumns.years.contains($0.withoutAccents.nameKey)
        }
        var others: [Int] = []
        for place in header.fields.indices where place != yearColumn {
            guard let heading = PeriodHeading(header.text(place)) else {
                others.append(place)
                continue
            }
            guard periods[heading.period]?[heading.measure] == nil else {
                throw .duplicateColumn(header.text(place))
            }
            periods[heading.period, default: [:]][heading.measure] = place
            measures.append(heading.measure)
        }
        keep(others, of: head[(index + 1)...])
        guard periods.count > 1, names.count <= Self.columnLimit else { return nil }
        let titles: [String] = head[..<index].flatMap(\.fields) + others.map(header.text)
        findYear(in: titles + [table.sheet].compactMap(\.self), else: year)
        guard DateOrder.allCases.contains(where: isOrdered) else {
            throw table.unsuitable(
                Phrase(
                    """
                    The periods in line {line} lack their year or are out of order. Write each \
                    month like 2026-01.
                    """, ["line": String(header.line)]))
        }
    }

    mutating func rewrite(_ record: TableRecord) throws(RowProblem) -> [TableRecord] {
        guard record.line >= header.line else { return [record] }
        guard record.line > header.line else {
            return [TableRecord(line: record.line, fields: names)]
        }
        try record.checkSurplus(columns: header.fields.count)
        let cells: [String] = kept.map(record.text)
        guard !record.isEmpty, !isSummary(record, labels: cells + [record.text(0)]) else {
            return []
        }
        let year: String = yearColumn == nil ? year : record.text(yearColumn)
        var records: [TableRecord] = []
        for (period, places) in periods {
            let values: [String] = measures.map { record.text(places[$0]) }
            guard values.contains(where: { !$0.isEmpty }) else { continue }
            let fields: [String] = cells + [period.text(year: year)] + values
            records.append(TableRecord(line: record.line, fields: fields, part: records.count))
        }
        return records
    }

    /// "Total Kenya" is a sum if its value is one, but "Total Fitness" can be a site.
    private mutating func isSummary(_ record: TableRecord, labels: [String]) -> Bool {
        let text: String = record.text(periods.values[0].values.min())
        let value: UInt128 = (try? DecimalText(text, .known(.point)))?.rounded(places: 3) ?? 0
        let isSum: Bool = sums.contains { $0 > 0 && max($0, value) - min($0, value) <= $0 / 100 }
        let words: Set<String> = RowReader.totals.union(["subtotal", "grand", "average"])
        for label in labels {
            let terms: [String] = label.lowercased().split { !$0.isLetter }.map(String.init)
            let rest: [String] = terms.filter { !words.contains($0) }
            guard rest.count < terms.count, isSum || !ColumnName(rest).hasUnknownWords else {
                continue
            }
            sums[1] = 0
            return true
        }
        sums = sums.map { $0 &+ value }
        return false
    }

    /// A preamble also has dates side by side, but the rows below it have their own.
    private static func headerIndex(in head: [TableRecord]) -> Int? {
        let sample: ArraySlice<TableRecord> = head.prefix(60)
        let dated: Int = sample.dropFirst().suffix(6).count { record in
            record.fields.prefix(16).contains { TableHead.isWrittenTime($0.trimmed) }
        }
        guard dated < 3 else { return nil }
        return sample.indices.prefix(20).first { index in
            let fields: [String] = head[index].fields.map(\.trimmed)
            let places: [Int] = fields.indices.filter { PeriodHeading(fields[$0]) != nil }
            guard places.count > 1, !fields.contains(where: { Int($0) != nil }),
                !places.contains(where: { Self.isFraction(fields[$0]) })
            else { return false }
            let rows: ArraySlice<TableRecord> = sample[(index + 1)...]
            let filled: Int = rows.count { row in
                places.contains { TableHead.isAmount(row.text($0)) }
                    && !row.fields.prefix(16).contains { TableHead.isWrittenTime($0.trimmed) }
            }
            return filled > 0 && filled * 2 >= rows.count
        }
    }

    /// 2026.5 is energy, but 05.2026 a month.
    private static func isFraction(_ text: String) -> Bool {
        TableHead.isNumber(text) && text.prefix(4).allSatisfy(\.isNumber)
    }

    /// Leaves out sums and other figures of the whole row, which would count for every period.
    private mutating func keep(_ places: [Int], of rows: ArraySlice<TableRecord>) {
        let descriptive: Set<String> = ColumnName.site.union(ColumnName.device)
            .union(ColumnName.supplyPoint).union(HourNumbers.words)
        var unused: [String] = []
        var corner: String = ""
        for place in places {
            let name: ColumnName = ColumnName([header.text(place)])
            let cells: [String] = rows.map { $0.text(place) }.filter { !$0.isEmpty }
            let isNumeric: Bool = cells.count(where: TableHead.isAmount) * 2 > cells.count
            let isMeasure: Bool = name.statesUnit || name.meaningOfLabel != nil
            if isNumeric, FactorColumn(name.text, at: place) == nil,
                !name.has(descriptive) || isMeasure || name.isTotal
            {
                unused.append(name.text)
            } else if !cells.isEmpty || !name.text.isEmpty {
                let isCorner: Bool = place == 0 && (isMeasure || name.text.isEmpty)
                if isCorner { corner = name.text }
                kept.append(place)
                names.append(isCorner ? "site" : name.text)
            }
        }
        names.append("date")
        names += measures.map { "\(corner) \($0)".trimmed }.map { $0.isEmpty ? "value" : $0 }
        if !unused.isEmpty {
            notes.append(Phrase("Not read: {columns}.", ["columns": PhraseValue.quoted(unused)]))
        }
    }

    private mutating func findYear(in titles: [String], else assumed: Int?) {
        guard yearColumn == nil, periods.keys.contains(where: \.lacksYear) else { return }
        let numbers: [Int] = titles.filter { !TableHead.isTime($0.trimmed) }
            .flatMap { $0.split { !$0.isNumber } }.compactMap { Int($0) }
        let years: Set<Int> = Set(numbers.filter { (2_000...2_099).contains($0) })
        guard years.count < 2, let found = years.isEmpty ? assumed : years.first else { return }
        year = String(found)
        notes.append(Phrase("The months are read as those of {year}.", ["year": year]))
    }

    private func isOrdered(_ order: DateOrder) -> Bool {
        let times: [Int] = periods.keys.compactMap {
            try? WrittenTime($0.text(year: yearColumn == nil ? year : "2000"), order: order).axis
        }
        let distances: [Int] = zip(times.dropFirst(), times).map { $0 - $1 }
        // "Jun 14, Jun 15" are days, and "Dec, Jan" of two years.
        return times.count == periods.count
            && distances.allSatisfy { abs($0) < 300 * Step.day.seconds }
            && (distances.allSatisfy { $0 > 0 } || distances.allSatisfy { $0 < 0 })
    }
}
