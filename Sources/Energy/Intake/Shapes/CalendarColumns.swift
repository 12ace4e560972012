import Primitives

/// Columns called year, month and day, whose cells are dates only because of those names.
struct CalendarColumns: TableShape {
    static let years: Set = [
        "year", "reportingyear", "calendaryear", "jahr", "annee", "ano", "anno", "jaar", "vuosi",
        "aasta", "rok", "ar",
    ]
    static let months: Set = [
        "month", "monat", "mois", "mes", "mese", "maand", "kuukausi", "kuu", "miesiac", "mesic",
        "manad", "maned",
    ]
    static let days: Set = ["day", "tag", "jour", "dia", "giorno", "dag"]

    private let headerLine: Int
    private let year: Int?
    private let month: Int?
    private let day: Int?

    /// Nil if there are no such columns, or another one has the dates.
    init?(_ head: [TableRecord]) {
        for (header, row) in zip(head.prefix(20), head.dropFirst()) {
            let keys = header.fields.map(\.withoutAccents.nameKey)
            let month = keys.firstIndex(where: Self.months.contains)
            let year = keys.firstIndex(where: Self.years.contains) ?? keys.firstIndex(of: "period")
            // A title such as "Year, 2026" is not the header.
            guard let place = month ?? year,
                !header.fields.contains(where: { TableHead.isNumber($0.trimmed) })
            else { continue }
            let hasDates = row.fields.map(\.trimmed).enumerated().contains { index, text in
                index != place && TableHead.isTime(PeriodText(text)?.start ?? text)
                    && !TableHead.isNumber(text)
            }
            guard !hasDates else { return nil }
            (headerLine, self.year, self.month) = (header.line, year, month)
            day = keys.firstIndex(where: Self.days.contains)
            return
        }
        return nil
    }

    /// The record with its date or period written out in one of these columns.
    func rewrite(_ record: TableRecord) -> [TableRecord] {
        var fields = record.fields
        let places = [month, year, day].compactMap(\.self)
        guard record.line > headerLine, places.allSatisfy(fields.indices.contains) else {
            return [record]
        }
        let cells = [year, month, day].map { $0.map { fields[$0].trimmed.withPlainDigits } ?? "" }
        let named = Self.plain(cells[1])
        guard let text = Self.date(year: cells[0], month: named, day: cells[2]) else {
            return [record]
        }
        for place in places { fields[place] = place == places.first ? text : "" }
        return [TableRecord(line: record.line, fields: fields)]
    }

    private static func plain(_ month: String) -> String {
        guard month.first?.isLetter == true else { return month }
        return month.withoutAccents.replacing(" de ", with: " ").replacing(".", with: "")
    }

    private static func date(year: String, month: String, day: String) -> String? {
        if let time = try? WrittenTime(month), time.isMidnight, day.isEmpty {
            // Spreadsheets store a month as its first or last day.
            let date = time.day
            let isEdge = [1, CivilDay.days(inMonth: date.month, of: date.year)].contains(date.day)
            return isEdge && time.offset == nil ? "\(date.year)-\(date.month)" : nil
        }
        // They save it as Jan-26.
        let parts = month.split { $0 == "-" || $0 == " " }
        if parts.count == 2, parts[0].allSatisfy(\.isLetter), parts[1].count == 2 {
            return "\(parts[0]) 20\(parts[1])"
        }
        guard let number = Int(year.prefix(4)), number > 999,
            ["", ".0", ",0", ".00", ",00"].contains(year.dropFirst(4))
        else { return nil }
        guard !month.isEmpty else { return "\(number)-01-01 - \(number + 1)-01-01" }
        return day.isEmpty ? "\(number)-\(month)" : "\(number)-\(month)-\(day)"
    }
}
