import Localization

/// A table with a column for each year. Its rows are months or sites.
struct YearColumns: TableShape {
    private struct Heading {
        let place: Int
        let year: Int
        /// The rest of the header, such as a unit.
        let measure: String
    }

    /// Labels are copied for every year, which must not multiply a file's size.
    private static let columnLimit: Int = 60

    private let header: TableRecord
    private let headings: [Heading]
    private let measures: [String]
    private let years: [Int]
    private let month: Int?
    /// The columns that describe a whole row.
    private let labels: [Int]
    private var firstMonth: Int?
    private var previousMonth: Int?

    /// Nil for any other table.
    init?(_ head: [TableRecord]) {
        guard let index = head.dropLast().prefix(20).firstIndex(where: Self.isHeader) else {
            return nil
        }
        let header: TableRecord = head[index]
        let row: TableRecord = head[index + 1]
        let headings: [Heading] = Self.headings(in: header)
        let others: [Int] = header.fields.indices.filter { !headings.map(\.place).contains($0) }
        let sites: [Int] = others.filter { ColumnName([header.text($0)]).has(ColumnName.site) }
        let month: Int? = others.first {
            CalendarColumns.months.contains(header.text($0).withoutAccents.nameKey)
                || !sites.contains($0) && MonthName.number(of: row.text($0).nameKey) != nil
        }
        guard month != nil || !sites.isEmpty,
            !row.fields.contains(where: TableHead.isWrittenTime)
        else { return nil }
        self.header = header
        self.headings = headings
        self.month = month
        measures = Set(headings.map(\.measure)).sorted()
        years = Set(headings.map(\.year)).sorted()
        labels = others.filter {
            sites.contains($0) || FactorColumn(header.text($0), at: $0) != nil
                || $0 != month && row.text($0).first?.isLetter == true
        }
    }

    mutating func rewrite(_ record: TableRecord) throws(RowProblem) -> [TableRecord] {
        guard record.line >= header.line else { return [record] }
        guard record.line > header.line else {
            let corner: String = header.text(month)
            let names: [String] = measures.map {
                ColumnName([corner]).statesUnit ? "\(corner) \($0)" : $0.isEmpty ? "value" : $0
            }
            let fields: [String] = labels.map(header.text) + ["start", "end"] + names
            return [TableRecord(line: record.line, fields: fields)]
        }
        try record.checkSurplus(columns: header.fields.count)
        guard headings.contains(where: { !record.text($0.place).isEmpty }),
            !ColumnName([record.text(month)]).isTotal
        else { return [] }
        let months: Range<Int> = try months(of: record)
        return years.enumerated().map { part, year in
            let period: [String] = [months.lowerBound, months.upperBound].map {
                "\(year + $0 / 12)-\($0 % 12 + 1)-01"
            }
            let values: [String] = measures.map { measure in
                record.text(headings.first { $0.year == year && $0.measure == measure }?.place)
            }
            return TableRecord(
                line: record.line, fields: labels.map(record.text) + period + values, part: part)
        }
    }

    /// Counted from 0.
    private mutating func months(of record: TableRecord) throws(RowProblem) -> Range<Int> {
        guard let month else { return 0..<12 }
        let text: String = record.text(month)
        guard let number = Int(text) ?? MonthName.number(of: text.nameKey),
            (1...12).contains(number)
        else { throw record.problem(WrittenTime.malformed(text).message) }
        if firstMonth == nil { firstMonth = number }
        // A fiscal year may be named after its start or its end.
        guard firstMonth == 1 || previousMonth != 12 || number != 1 else {
            throw record.problem(Phrase("the months run across New Year: write each like 2026-01"))
        }
        previousMonth = number
        return number - 1..<number
    }

    /// A row of values may happen to have 2024 and 2025 too, but beside its own month or date.
    private static func isHeader(_ record: TableRecord) -> Bool {
        guard record.fields.count <= columnLimit else { return false }
        let headings: [Heading] = headings(in: record)
        let years: [Int] = Set(headings.map(\.year)).sorted()
        return years.count > 1 && years.last == years[0] + years.count - 1
            && Set(headings.map { "\($0.year) \($0.measure)" }).count == headings.count
            && !record.fields.contains {
                TableHead.isWrittenTime($0) || PeriodHeading($0) != nil
            }
    }

    private static func headings(in record: TableRecord) -> [Heading] {
        record.fields.indices.compactMap { place in
            let text: String = record.text(place)
            let numbers: [Substring] = text.split { !$0.isNumber }
            guard numbers.count == 1, let year = Int(numbers[0]), (2_000...2_099).contains(year)
            else { return nil }
            let measure: String = text.replacing(numbers[0], with: "").trimmed
            guard !ColumnName([measure]).has(["fy", "fiscal", "financial"]) else { return nil }
            return Heading(place: place, year: year, measure: measure)
        }
    }
}
