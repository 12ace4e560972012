import Primitives

/// Which of the two numbers `06/01/2025` begins with is the day.
package enum DateOrder: String, CaseIterable, Sendable {
    case dayFirst = "dmy"
    case monthFirst = "mdy"
}

/// A date and a time of day in the forms that people, spreadsheets and programs write besides
/// ISO 8601: `01.06.2025 10:00`, `6/1/25 9:30 AM`, `1 Jun 2025`, `2025/06/01`, `20250601`,
/// `1748772000`, `Sun Jun 01 2025 10:00:00 GMT+0200 (CEST)`.
struct LooseTime {
    enum Date {
        case day(CivilDay)
        case month(year: Int, month: Int)
        /// Either reading exists, and nothing says which one is meant.
        case open(dayFirst: CivilDay, monthFirst: CivilDay)
    }

    private(set) var date: Date
    /// Since midnight; nil for a date alone.
    private(set) var seconds: Int?
    /// Seconds east of UTC; nil when the text says none.
    private(set) var offset: Int?
    /// Which order the date alone shows.
    private(set) var shownOrder: DateOrder?

    /// Nil for what is no time.
    init?(_ text: String, order: DateOrder?) {
        var text = Clock.withMinutes(Self.withColons(text))[...]
        // JavaScript adds the zone's name.
        if text.last == ")", let open = text.lastIndex(of: "(") { text = text[..<open] }
        let bytes = Array(text.utf8)
        if bytes.count >= 8, bytes.allSatisfy({ DecimalText.isDigit($0) || $0 == 0x2E }),
            bytes.count(where: { $0 == 0x2E }) < 2
        {
            guard let plain = LooseTime(number: text) else { return nil }
            self = plain
            return
        }
        var dateBytes = bytes[...]
        var clock: Clock?
        if let colon = bytes.firstIndex(of: UInt8(ascii: ":")) {
            var first = colon
            while first > 0, DecimalText.isDigit(bytes[first - 1]) { first -= 1 }
            clock = Clock(bytes[first...])
            guard let clock else { return nil }
            // A year may come behind the time: Sun Jun 1 10:00:00 2025.
            dateBytes = bytes[..<first] + (clock.year.map { Array(" \($0)".utf8) } ?? [])
        }
        guard let found = LooseTime.date(dateBytes, order) else { return nil }
        self = found
        seconds = clock?.seconds
        offset = clock?.offset
    }

    private init(_ date: Date, showing order: DateOrder? = nil) {
        self.date = date
        shownOrder = order
    }

    /// Denmark, Finland and Italy write a time after its date with points: `2026-06-01 10.30`.
    private static func withColons(_ text: String) -> String {
        guard text.utf8.count > 12, text.utf8.dropLast(2).last == UInt8(ascii: "."),
            !text.contains(":"), let blank = text.lastIndex(of: " "),
            text[..<blank].count(where: \.isNumber) >= 6
        else { return text }
        return String(text[..<blank]) + text[blank...].replacing(".", with: ":")
    }

    // MARK: Numbers alone

    /// `20250601`, `202506011030`, `20250601103000`; seconds since 1970, or thousandths,
    /// millionths, billionths of them.
    private init?(number text: Substring) {
        let digits = text.prefix { $0 != "." }
        guard let value = UInt64(decimal: digits) else { return nil }
        func part(_ from: Int, _ count: Int) -> Int {
            Int(digits.dropFirst(from).prefix(count)) ?? 0
        }
        switch digits.count {
        case 8, 12, 14:
            guard digits.count == text.count,
                let day = CivilDay(year: part(0, 4), month: part(4, 2), day: part(6, 2)),
                part(8, 2) < 24, part(10, 2) < 60, part(12, 2) < 60
            else { return nil }
            date = .day(day)
            if digits.count > 8 { seconds = part(8, 2) * 3_600 + part(10, 2) * 60 + part(12, 2) }
        case 10, 13, 16, 19:
            let moment = (0..<(digits.count - 10) / 3).reduce(value) { value, _ in value / 1_000 }
            date = .day(CivilDay(Timestamp(moment)))
            seconds = Int(moment % Timestamp.secondsPerDay)
            offset = 0
        default: return nil
        }
    }

    // MARK: Dates

    private static let months = [
        "jan", "feb", "mar", "apr", "may", "jun", "jul", "aug", "sep", "oct", "nov", "dec",
    ]
    private static let weekdays = [
        "monday", "tuesday", "wednesday", "thursday", "friday", "saturday", "sunday",
    ]

    /// `Mon`, `Tues`, `Sunday`, and no word that only begins so.
    private static func isWeekday(_ text: String) -> Bool {
        text.utf8.count >= 3 && weekdays.contains { $0.hasPrefix(text.lowercased()) }
    }

    /// Germanic, Finnish, French and Italian weekdays mostly share their endings.
    private static func isForeignWeekday(_ text: String) -> Bool {
        let word: String = text.withoutAccents
        let others: Set<String> = [
            "mittwoch", "keskiviikko", "dimanche", "sabato", "domenica", "lunes", "martes",
            "miercoles", "jueves", "viernes", "sabado", "domingo", "mo", "mi", "do", "fr", "sa",
            "so",
        ]
        return others.contains(word) || ["tag", "dag", "tai", "di"].contains(where: word.hasSuffix)
    }

    private static func date(_ bytes: ArraySlice<UInt8>, _ order: DateOrder?) -> LooseTime? {
        var parts: [(text: String, number: Int?)] = []
        for part in bytes.split(whereSeparator: { !isAlphanumeric($0) }) {
            let text = String(decoding: part, as: UTF8.self)
            // The T of ISO 8601, behind a date without zeros.
            if text == "T" { continue }
            // 12,011.32 is an amount.
            if part.count == 3, Int(text) != nil { return nil }
            if parts.isEmpty, isWeekday(text) { continue }
            parts.append((text, part.count <= 4 ? Int(text) : nil))
        }
        if parts.count == 4, isForeignWeekday(parts[0].text) {
            parts.removeFirst()
        }
        let words = parts.filter { $0.number == nil }
        let numbers = parts.compactMap(\.number)
        if let word = words.first {
            guard words.count == 1, word.text.allSatisfy(\.isLetter) else { return nil }
            let english = months.firstIndex(of: String(word.text.lowercased().prefix(3)))
            guard let month = MonthName.number(of: word.text) ?? english.map({ $0 + 1 }) else {
                return nil
            }
            return named(month, numbers).map { LooseTime($0) }
        }
        if numbers.count == 2 {
            guard let year = numbers.max(), year > 999, let month = numbers.min(),
                (1...12).contains(month)
            else { return nil }
            return LooseTime(.month(year: year, month: month))
        }
        guard numbers.count == 3 else { return nil }
        if parts[0].text.utf8.count == 4 {
            return CivilDay(year: numbers[0], month: numbers[1], day: numbers[2])
                .map { LooseTime(.day($0)) }
        }
        let isDotted = bytes.contains(UInt8(ascii: "."))
        return numeric(numbers, order: isDotted ? .dayFirst : order)
    }

    private static func named(_ month: Int, _ numbers: [Int]) -> Date? {
        switch numbers.count {
        case 1 where numbers[0] > 31: .month(year: full(numbers[0]), month: month)
        case 2:
            CivilDay(
                year: full(numbers[0] > 31 ? numbers[0] : numbers[1]), month: month,
                day: numbers[0] > 31 ? numbers[1] : numbers[0]
            ).map { .day($0) }
        default: nil
        }
    }

    private static func numeric(_ numbers: [Int], order: DateOrder?) -> LooseTime? {
        let year = full(numbers[2])
        let dayFirst = CivilDay(year: year, month: numbers[1], day: numbers[0])
        let monthFirst = CivilDay(year: year, month: numbers[0], day: numbers[1])
        return switch (dayFirst, monthFirst) {
        case (let day?, nil) where order != .monthFirst: LooseTime(.day(day), showing: .dayFirst)
        case (nil, let day?) where order != .dayFirst: LooseTime(.day(day), showing: .monthFirst)
        case (let day?, _?) where order == .dayFirst || day == monthFirst: LooseTime(.day(day))
        case (_?, let day?) where order == .monthFirst: LooseTime(.day(day))
        case (let first?, let second?): LooseTime(.open(dayFirst: first, monthFirst: second))
        default: nil
        }
    }

    private static func full(_ year: Int) -> Int { year < 100 ? year + 2_000 : year }

    private static func isAlphanumeric(_ byte: UInt8) -> Bool {
        DecimalText.isDigit(byte) || byte >= 0x80
            || (UInt8(ascii: "a")...UInt8(ascii: "z")).contains(byte | 0x20)
    }
}

/// A time of day and what stands behind it.
struct Clock {
    private(set) var seconds: Int
    private(set) var offset: Int?
    private(set) var year: Int?

    /// Also reads hours in words.
    init?(_ text: String) { self.init(Array(Clock.withMinutes(text).utf8)[...]) }

    /// Writes the hour at the end of a text with a colon: `1 a.m.`, `14h`, `14h30`, `14 Uhr`.
    static func withMinutes(_ text: String) -> String {
        guard text.utf8.suffix(3).contains(where: { [0x6D, 0x68].contains($0 | 0x20) }),
            let digit = text.lastIndex(where: \.isNumber)
        else { return text }
        let number: Substring = text[...digit]
        let word: String = String(text[digit...].dropFirst()).nameKey
        let minutes: String = number.contains(":") ? "" : ":00"
        switch word {
        case "am", "pm": return "\(number)\(minutes) \(word)"
        case "h", "uhr": return "\(number)\(minutes)"
        case "" where number.dropLast(2).last == "h":
            return "\(number.dropLast(3)):\(number.suffix(2))"
        default: return text
        }
    }

    /// `9:30`, `09:30:15.5`, `9:30 PM`, `24:00`, with `Z`, `+05:30`, `GMT+0200`, `UTC`, or a year.
    init?(_ bytes: ArraySlice<UInt8>) {
        var reader = DigitReader(bytes)
        guard var hour = reader.number(2) ?? reader.number(1), reader.skip(":"),
            let minute = reader.number(2), minute < 60
        else { return nil }
        var second = 0
        if reader.skip(":") {
            guard let value = reader.number(2), value < 60 else { return nil }
            second = value
            if reader.skip(".") || reader.skip(",") { reader.skipDigits() }
        }
        reader.skipBlanks()
        if let isAfternoon = reader.half() {
            guard (1...12).contains(hour) else { return nil }
            hour = hour % 12 + (isAfternoon ? 12 : 0)
            reader.skipBlanks()
        }
        guard hour < 24 || (hour == 24 && minute == 0 && second == 0) else { return nil }
        seconds = hour * 3_600 + minute * 60 + second
        // Some portals mark summer time, but do not name the zone.
        if reader.skipWord("DST") { reader.skipBlanks() }
        if reader.isAtEnd { return }
        if let year = reader.number(4), reader.isAtEnd {
            self.year = year
            return
        }
        let isNamed = reader.skipWord("GMT") || reader.skipWord("UTC")
        offset = isNamed && reader.isAtEnd ? 0 : reader.zone()
        reader.skipBlanks()
        year = reader.number(4)
        guard offset != nil, reader.isAtEnd else { return nil }
    }
}
