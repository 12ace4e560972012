/// A column that numbers the hours of each day, or their halves or quarters.
struct HourNumbers: Sendable {
    static let hours: Set<String> = [
        "hour", "hr", "he", "hora", "heure", "stunde", "uur", "ora", "godzina", "timme", "tunti",
        "hodina", "óra", "saat", "час", "時", "時間", "시간",
    ]
    private static let halfHours: Set<String> = ["hh", "sp", "settlement", "trading", "half"]
    /// The words that the header of such a column may consist of.
    static let words: Set<String> = hours.union(halfHours).union([
        "period", "periodo", "interval", "slot", "time", "ending", "end", "beginning", "starting",
        "start", "of", "number", "no",
    ])

    /// Whether the numbers start at 1, and so name the end of their period.
    private(set) var isEnd: Bool = false
    private var step: Int = 3_600
    /// The highest number, by the text of the date.
    private var highest: [String: Int] = [:]

    /// Data tools write whole numbers as `1.0`, and Datadis writes them as `25:00`.
    private static func number(_ text: String) -> Int? {
        if let plain = Int(text.hasSuffix(":00") ? String(text.dropLast(3)) : text) { return plain }
        return (try? TypedValue.number(text)).flatMap { Int(exactly: $0) }
    }

    static func isColumn(_ place: Int, in head: TableHead) -> Bool {
        let name: ColumnName = head.columns[place].name
        guard !name.statesUnit, name.meaningOfLabel == nil,
            !ColumnName(Array(name.words.subtracting(words))).hasUnknownWords,
            name.has(hours.union(halfHours).union(["period", "periodo", "interval", "time"]))
        else { return false }
        let numbers: [Int] = head.rows.compactMap { number($0.text(place)) }
        guard head.columns[place].isMostly(numbers.count),
            numbers.allSatisfy({ (0...100).contains($0) })
        else { return false }
        // A few numbered periods are those of a tariff.
        return name.has(hours.union(halfHours)) || Set(numbers).count >= 23
    }

    init(_ place: Int, dates: Int, in file: ReadFile) throws(IntakeError) {
        var lowest: Int = .max
        try file.forEachRecord { record in
            guard let number = Self.number(record.text(place)), (0...100).contains(number),
                highest.count < 100_000
            else { return true }
            let date: String = record.text(dates)
            lowest = min(lowest, number)
            highest[date] = max(highest[date, default: 0], number)
            return true
        }
        let name: ColumnName = ColumnName([file.columns.names[place]])
        let most: Int = highest.values.max() ?? 0
        if !name.has(Self.hours) || name.has(Self.halfHours) {
            step = most > 50 ? 900 : most > 25 || name.has(Self.halfHours) ? 1_800 : 3_600
        }
        isEnd = lowest > 0 && (lowest == 1 || most >= 24 || step < 3_600 || name.marksEnd)
    }

    /// - Parameter date: the text from which `day` was read.
    func time(
        _ text: String, on day: WrittenTime, date: String, in zone: Zone
    ) throws(ValueProblem) -> WrittenTime {
        let length: Int = zone.seconds(of: day)
        guard let number = Self.number(text), (0...90_000 / step).contains(number) else {
            throw WrittenTime.malformed(text)
        }
        // A day numbered up to 23 or 25 counts the hours that passed, not those on the clock.
        let isElapsed: Bool = (highest[date, default: 0] + (isEnd ? 0 : 1)) * step == length
        return isElapsed && day.offset == nil
            ? zone.time(number * step, into: day) : day.at(clock: number * step)
    }
}
