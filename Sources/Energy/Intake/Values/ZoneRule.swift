import Primitives

/// How clocks go on for ever (POSIX `TZ`): `CET-1CEST,M3.5.0,M10.5.0/3`.
struct ZoneRule: Sendable {
    private enum Day {
        /// The week of a month, 5 the last one, and the day of the week, 0 Sunday.
        case weekday(month: Int, week: Int, day: Int)
        /// From 1, without 29 February.
        case julian(Int)
        /// From 0, with it.
        case ordinal(Int)
    }

    /// A day of each year, and the seconds after its midnight, which may lie on another day.
    private typealias Change = (day: Day, time: Int)

    private let standard: Int
    private var summer: (offset: Int, begins: Change, ends: Change)?

    /// Nil for a text that is no such rule.
    init?(_ text: String) {
        let parts = text.split(separator: ",", omittingEmptySubsequences: false)
        var rest: Substring = parts[0]
        guard rest.skipName(), let offset = rest.clock() else { return nil }
        standard = -offset
        if rest.isEmpty { return }
        guard rest.skipName(), parts.count == 3, let begins = ZoneRule.change(parts[1]),
            let ends = ZoneRule.change(parts[2])
        else { return nil }
        summer = (rest.clock().map { -$0 } ?? standard + 3_600, begins, ends)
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
        var clock: Substring = parts.count > 1 ? parts[1] : "2:00"
        guard let date = parts.first, let time = clock.clock(), clock.isEmpty else { return nil }
        if date.hasPrefix("M") {
            let numbers = date.dropFirst().split(separator: ".").compactMap { Int($0) }
            guard numbers.count == 3, (1...12).contains(numbers[0]), (1...5).contains(numbers[1]),
                (0...6).contains(numbers[2])
            else { return nil }
            return (.weekday(month: numbers[0], week: numbers[1], day: numbers[2]), time)
        }
        if date.hasPrefix("J") { return Int(date.dropFirst()).map { (.julian($0), time) } }
        return Int(date).map { (.ordinal($0), time) }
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

/// Reads names and hours off the front of a rule.
extension Substring {
    /// `CET`, or `<+03>`.
    fileprivate mutating func skipName() -> Bool {
        if first == "<" {
            guard let end = firstIndex(of: ">") else { return false }
            removeSubrange(...end)
            return true
        }
        let name = prefix { $0.isLetter }
        removeFirst(name.count)
        return name.count >= 3
    }

    /// `-1`, `3:30`, `+10:00:00`, in seconds; nil where there is none.
    fileprivate mutating func clock() -> Int? {
        let isNegative = first == "-"
        if isNegative || first == "+" { removeFirst() }
        let text = prefix { $0.isNumber || $0 == ":" }
        let numbers = text.split(separator: ":").map { Int($0) ?? 0 }
        guard (1...3).contains(numbers.count), numbers.allSatisfy({ $0 <= 167 }) else { return nil }
        removeFirst(text.count)
        let seconds = zip(numbers, [3_600, 60, 1]).reduce(0) { $0 + $1.0 * $1.1 }
        return isNegative ? -seconds : seconds
    }
}
