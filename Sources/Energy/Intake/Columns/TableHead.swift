import Primitives

/// The first rows of a table: where its header is, and what its columns hold.
struct TableHead {
    /// A column of the sampled rows.
    struct Column {
        let place: Int
        let name: ColumnName
        /// Cells that are not blank.
        var filled: Int = 0
        var times = 0
        var clocks = 0
        var numbers = 0
        var blanks = 0
        /// A unit that stands beside the numbers: 12.5 kWh.
        var unit: EnergyUnit?
        var conversion: ConvertedUnit?
        /// Different texts, some of them.
        var texts: Set<String> = []
        /// Cells that equal the one above.
        var repeats = 0
        /// Whether one of its times is not midnight.
        var hasTimeOfDay = false
        fileprivate var previous = ""
        fileprivate var periods = 0
        /// The different ends of periods that could also be a time with its offset: `10:00-11:00`.
        fileprivate var tightEnds: Set<String> = []

        /// Whether the cells have both ends of a period. An offset takes two values at most.
        var isPeriod: Bool { isMostly(periods) && (tightEnds.isEmpty || tightEnds.count > 2) }
        var isNumeric: Bool { isMostly(numbers) }

        /// Whether most of what is in it is of a kind.
        func isMostly(_ count: Int) -> Bool { count > 0 && count * 5 >= filled * 4 }
    }

    /// Records that are looked at.
    static let limit = 300
    private static let headerRows = 8

    /// Line of the first row of data.
    let firstLine: Int
    /// Line of the header's first row.
    let headerLine: Int
    /// What stands above the header.
    let titles: [TableRecord]
    var columns: [Column]
    let rows: [TableRecord]
    /// The whole table, for comparisons that a sample cannot settle.
    let table: TableFile?

    var rowCount: Int { rows.count }

    /// Whether a column of units has only those of power.
    var isAllPower: Bool {
        columns.contains { column in
            column.name.has(ColumnName.unit) && !column.texts.isEmpty
                && column.texts.allSatisfy { ["w", "kw", "mw"].contains($0.nameKey) }
        }
    }

    /// Nil where no row has a time and a value.
    init?(_ head: [TableRecord], of table: TableFile? = nil) {
        self.table = table
        let records: [TableRecord] = Array(head.prefix(Self.limit))
        let first = records.indices.dropFirst(TableHead.endOfPreamble(in: records)).first { index in
            guard TableHead.isData(records[index]) else { return false }
            let next = records[(index + 1)...].prefix(2)
            // A title with a month in it, `November 2026;;`, has nothing beside it, and no data
            // directly below.
            return TableHead.isData(records[index], hasNumber: true)
                ? next.count < 2 || next.contains { TableHead.isData($0) }
                : next.first.map { TableHead.isData($0) } ?? true
        }
        guard var first else { return nil }
        // A row with a time in the same place is one of the data, whatever its value is.
        let time = TableHead.timePlace(records[first])
        while first > 0, let time, records[first - 1].fields.count == records[first].fields.count,
            TableHead.timePlace(records[first - 1]) == time
        {
            first -= 1
        }
        firstLine = records[first].line
        // The header is what stands directly above, in as many rows as it has; a blank row may
        // follow.
        var headers: [TableRecord] = []
        var below = records[first]
        for record in records[..<first].reversed().prefix(TableHead.headerRows) {
            guard headers.isEmpty || record.lastLine == below.line - 1, record.fields.count > 1
            else { break }
            if !headers.isEmpty, TableHead.isPreamble(record, above: below) { break }
            headers.insert(record, at: 0)
            below = record
        }
        headerLine = below.line
        titles = Array(records[..<first].dropLast(headers.count))
        // Totals stand below the last row with a time.
        let last = records.lastIndex { TableHead.timePlace($0) != nil } ?? first
        let rows = records[first...max(first, last)]
        // Only the day on which summer time ends may fill the last columns.
        let width = (rows + headers.suffix(1)).map(\.fields.count).max() ?? 0
        columns = (0..<width).map { place in
            var column: Column = .init(place: place, name: .init(headers.map { $0.text(place) }))
            for row in rows { column.add(row.text(place)) }
            return column
        }
        self.rows = Array(rows)
    }

    /// Whether a row has a time, and beside it a number or nothing at all.
    static func isData(_ record: TableRecord, hasNumber: Bool = false) -> Bool {
        let fields = record.fields.map(\.trimmed)
        guard let time = timePlace(record) else { return false }
        return fields.indices.contains {
            $0 != time && (fields[$0].isNoValue ? !hasNumber : isAmount(fields[$0]))
        }
    }

    /// Periods are costly to recognise, and stand among the first columns.
    fileprivate static func period(_ text: String, at place: Int) -> PeriodText? {
        place < 16 ? PeriodText(text) : nil
    }

    static func timePlace(_ record: TableRecord) -> Int? {
        record.fields.indices.first { place in
            let text = record.fields[place].trimmed
            return isTime(text, at: place)
                || period(text, at: place).map { isTime($0.start) } == true
        }
    }

    /// A number that can be a spreadsheet's count of days since 1900, in the first column or one
    /// that is called a date, where all of the last rows have one. It is not read: some programs
    /// count from 1904.
    static func dayNumber(in records: [TableRecord]) -> String? {
        let rows = records.dropFirst().suffix(max(2, records.count / 2))
        let dates = records.lazy.compactMap { record in
            record.fields.firstIndex { ColumnName([$0]).has(ColumnName.date) }
        }
        let place = dates.first ?? 0
        let days = rows.map { $0.text(place) }
        let wholes: [UInt64] = days.compactMap { UInt64(decimal: $0.prefix { !".,".contains($0) }) }
        return wholes.count { (36_526..<73_051).contains($0) } == rows.count ? days.first : nil
    }

    static func isTime(_ text: String, at place: Int = 1) -> Bool {
        guard text.utf8.count >= 6, text.contains(where: \.isNumber),
            !text.contains(where: \.isCurrencySymbol)
        else { return false }
        // A counter of energy may look like 20250601: only in the first column it is a day.
        if text.utf8.count < 10, place > 0, UInt64(decimal: text) != nil { return false }
        // Outside this century, a number alone is more likely a counter of energy.
        return time(text).map { (946_684_800...4_102_444_800).contains($0.wallSeconds) } == true
    }

    /// With the day first, or else the month.
    fileprivate static func time(_ text: String) -> WrittenTime? {
        (try? WrittenTime(text, order: .dayFirst)) ?? (try? WrittenTime(text, order: .monthFirst))
    }

    /// Whether it is a number, with or without a unit of energy.
    static func isAmount(_ text: String) -> Bool { isNumber(EnergyCell(text).number) }

    static func isNumber(_ text: String) -> Bool {
        (try? DecimalText(text, .known(.point))) != nil
            || (try? DecimalText(text, .known(.comma))) != nil
    }

    static func isClock(_ text: String) -> Bool {
        text.utf8.count <= 13
            && Clock(text).map { text.utf8.count <= 11 || $0.offset == nil } == true
    }
}

extension TableHead.Column {
    fileprivate mutating func add(_ text: String) {
        guard !text.isNoValue else {
            blanks += 1
            return
        }
        filled += 1
        let period = TableHead.period(text, at: place)
        if let period {
            periods += 1
            if period.endsWithClock, text == "\(period.start)-\(period.end)" {
                tightEnds.insert(period.end)
            }
        }
        if TableHead.isClock(text) {
            clocks += 1
        } else if TableHead.isTime(text, at: place) || TableHead.isTime(period?.start ?? "") {
            times += 1
            if !hasTimeOfDay, text.utf8.count >= 10 {
                hasTimeOfDay = TableHead.time(text)?.isMidnight == false
            }
        }
        if text == previous { repeats += 1 }
        previous = text
        let cell: EnergyCell = EnergyCell(text)
        if unit == nil { unit = cell.unit }
        if TableHead.isNumber(cell.number) {
            numbers += 1
            if conversion == nil { conversion = cell.conversion }
        }
        if texts.count < 20 { texts.insert(text) }
    }
}
