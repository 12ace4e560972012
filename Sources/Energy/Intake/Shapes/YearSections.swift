import Localization

/// Rows that start with the name of a month, below a title with their year or in the claim's year.
struct YearSections: TableShape {
    private var year: Int?
    private var previousMonth: Int = 0
    private var hasRows: Bool = false
    private(set) var notes: [Phrase] = []

    /// Nil for any other table.
    init?(_ head: [TableRecord], sheet: String?, year assumed: Int?) {
        guard let first = head.prefix(30).firstIndex(where: { Self.month(of: $0) != nil }),
            first > 0,
            !head[first].fields.contains(where: TableHead.isWrittenTime),
            !ColumnName(head[first - 1].fields).has(CalendarColumns.years)
        else { return nil }
        if head[..<first].contains(where: { Self.year(of: $0) != nil }) { return }
        // A year anywhere else may contradict that of the claim.
        let texts: [String] = head[...first].flatMap(\.fields) + [sheet].compactMap(\.self)
        let years: [Int] = texts.flatMap { $0.split { !$0.isNumber } }.compactMap { Int($0) }
            .filter { (2_000...2_099).contains($0) }
        guard let assumed, years.allSatisfy({ $0 == assumed }) else { return nil }
        year = assumed
        notes = [Phrase("The months are read as those of {year}.", ["year": String(assumed)])]
    }

    mutating func rewrite(_ record: TableRecord) throws(RowProblem) -> [TableRecord] {
        if let stated = Self.year(of: record) {
            year = stated
            previousMonth = 0
            return hasRows ? [] : [record]
        }
        guard let year, let month = Self.month(of: record) else { return [record] }
        guard previousMonth != 12 || month != 1 else {
            throw record.problem(Phrase("the months run across New Year: write each like 2026-01"))
        }
        previousMonth = month
        hasRows = true
        let date: String = "\(year)-\(month)"
        return [TableRecord(line: record.line, fields: [date] + record.fields.dropFirst())]
    }

    private static func month(of record: TableRecord) -> Int? {
        MonthName.number(of: record.text(0))
    }

    private static func year(of title: TableRecord) -> Int? {
        let numbers: [Substring] = title.text(0).split { !$0.isNumber }
        guard title.isTitle, numbers.count == 1,
            let year = Int(numbers[0]), (2_000...2_099).contains(year)
        else { return nil }
        return year
    }
}
