import Primitives

/// How clocks go on for ever (POSIX `TZ`): `CET-1CEST,M3.5.0,M10.5.0/3`.
struct ZoneRule: Sendable {
    /// A day of each year and a time of it.
    private struct Change: Sendable {
        enum Day: Sendable {
            /// The week of a month, 5 the last one, and the day of the week, 0 Sunday.
            case weekday(month: Int, week: Int, day: Int)
            /// From 1, without 29 February.
            case julian(Int)
            /// From 0, with it.
            case ordinal(Int)
        }

        let day: Day
        /// Seconds after midnight, which may lie on another day.
        let time: Int
    }

    private let standard: Int
    private let summer: (offset: Int, begins: Change, ends: Change)?

    /// Nil for a text that is no such rule.
    init?(_ text: String) {
        let parts = text.split(separator: ",", omittingEmptySubsequences: false)
        var reader = RuleReader(parts.first ?? "")
        guard reader.skipName(), let offset = reader.clock() else { return nil }
        standard = -offset
        if reader.isAtEnd {
            summer = nil
            return
        }
        guard reader.skipName(), parts.count == 3, let begins = ZoneRule.change(parts[1]),
            let ends = ZoneRule.change(parts[2])
        else { return nil }
        summer = (reader.clock().map { -$0 } ?? standard + 3_600, begins, ends)
    }

    func offset(at seconds: Int) -> Int {
        guard let summer, seconds >= 0 else { return standard }
        let year = CivilDay(Timestamp(UInt64(max(0, seconds + standard)))).year
        // Each is told on the clock that it ends.
        let begin = ZoneRule.moment(summer.begins, year) - standard
        let end = ZoneRule.moment(summer.ends, year) - summer.offset
        let isSummer =
            begin < end
            ? (begin..<end).contains(seconds) : !(end..<begin).contains(seconds)
        return isSummer ? summer.offset : standard
    }

    private static func change(_ text: Substring) -> Change? {
        let parts = text.split(separator: "/", maxSplits: 1)
        guard let date = parts.first else { return nil }
        var time = 2 * 3_600
        if parts.count > 1 {
            var reader = RuleReader(parts[1])
            guard let value = reader.clock(), reader.isAtEnd else { return nil }
            time = value
        }
        if date.hasPrefix("M") {
            let numbers = date.dropFirst().split(separator: ".").compactMap { Int($0) }
            guard numbers.count == 3, (1...12).contains(numbers[0]), (1...5).contains(numbers[1]),
                (0...6).contains(numbers[2])
            else { return nil }
            return Change(
                day: .weekday(month: numbers[0], week: numbers[1], day: numbers[2]), time: time)
        }
        if date.hasPrefix("J") {
            return Int(date.dropFirst()).map { Change(day: .julian($0), time: time) }
        }
        return Int(date).map { Change(day: .ordinal($0), time: time) }
    }

    /// On the wall clock, in seconds since 1970.
    private static func moment(_ change: Change, _ year: Int) -> Int {
        let length = Int(Timestamp.secondsPerDay)
        func start(_ month: Int) -> Int {
            Int(CivilDay(year: year, month: month, day: 1)?.start.rawValue ?? 0) / length
        }
        let day: Int
        switch change.day {
        case .weekday(let month, let week, let weekday):
            let first = start(month)
            // 1970 began on a Thursday.
            let shift = (weekday - (first + 4) % 7 + 7) % 7
            let inMonth = shift + 7 * (week - 1)
            let isThere = inMonth < CivilDay.days(inMonth: month, of: year)
            day = first + (isThere ? inMonth : inMonth - 7)
        case .julian(let number):
            let isLeap = CivilDay.days(inMonth: 2, of: year) == 29
            day = start(1) + number - 1 + (isLeap && number >= 60 ? 1 : 0)
        case .ordinal(let number): day = start(1) + number
        }
        return day * length + change.time
    }
}

/// Reads names and hours of a rule.
private struct RuleReader {
    private var rest: Substring

    init(_ text: Substring) { rest = text }

    var isAtEnd: Bool { rest.isEmpty }

    /// `CET`, or `<+03>`.
    mutating func skipName() -> Bool {
        if rest.first == "<" {
            guard let end = rest.firstIndex(of: ">") else { return false }
            rest = rest[rest.index(after: end)...]
            return true
        }
        let name = rest.prefix { $0.isLetter }
        rest = rest.dropFirst(name.count)
        return name.count >= 3
    }

    /// `-1`, `3:30`, `+10:00:00`, in seconds; nil where there is none.
    mutating func clock() -> Int? {
        let isNegative = rest.first == "-"
        if isNegative || rest.first == "+" { rest = rest.dropFirst() }
        let text = rest.prefix { $0.isNumber || $0 == ":" }
        let numbers = text.split(separator: ":").map { Int($0) ?? 0 }
        guard (1...3).contains(numbers.count), numbers.allSatisfy({ $0 <= 167 }) else { return nil }
        rest = rest.dropFirst(text.count)
        let seconds = zip(numbers, [3_600, 60, 1]).reduce(0) { $0 + $1.0 * $1.1 }
        return isNegative ? -seconds : seconds
    }
}
