/// A moment in UTC: `2026-01-31`, `2026-01-31T12:00:00Z`, or with an offset `+05:30`.
package struct Moment: CustomStringConvertible, Sendable {
    package let timestamp: Timestamp
    /// Whether it was written as a date without a time.
    package let isDay: Bool

    package init?(argument text: String) {
        let parts = text.split(separator: "T", maxSplits: 1, omittingEmptySubsequences: false)
        guard let day = Moment.day(parts[0]) else { return nil }
        isDay = parts.count == 1
        guard parts.count == 2 else {
            timestamp = day.start
            return
        }
        let clock = parts[1].prefix(8)
        guard clock.count == 8, let seconds = Moment.clock(clock),
            let offset = Moment.offset(parts[1].dropFirst(8))
        else { return nil }
        let total = Int64(day.start.rawValue) + seconds - offset
        guard let moment = UInt64(exactly: total), Timestamp(moment) <= .maximum else {
            return nil
        }
        timestamp = Timestamp(moment)
    }

    package var description: String { timestamp.description }

    private static func day(_ text: Substring) -> CivilDay? {
        let parts = text.split(separator: "-", omittingEmptySubsequences: false)
        guard parts.map(\.utf8.count) == [4, 2, 2], let year = number(parts[0]),
            let month = number(parts[1]), let day = number(parts[2])
        else { return nil }
        return CivilDay(year: Int(year), month: Int(month), day: Int(day))
    }

    /// Seconds of `HH:MM:SS`.
    private static func clock(_ text: Substring) -> Int64? {
        let parts = text.split(separator: ":", omittingEmptySubsequences: false)
        guard parts.map(\.utf8.count) == [2, 2, 2], let hour = number(parts[0]),
            let minute = number(parts[1]), let second = number(parts[2]), hour < 24, minute < 60,
            second < 60
        else { return nil }
        return hour * 3_600 + minute * 60 + second
    }

    /// Seconds east of `Z` or `+HH:MM`.
    private static func offset(_ text: Substring) -> Int64? {
        if text == "Z" { return 0 }
        guard let sign = text.first, sign == "+" || sign == "-",
            let seconds = clock(text.dropFirst() + ":00")
        else { return nil }
        return sign == "+" ? seconds : -seconds
    }

    private static func number(_ digits: Substring) -> Int64? {
        guard digits.utf8.allSatisfy({ (UInt8(ascii: "0")...UInt8(ascii: "9")).contains($0) })
        else { return nil }
        return Int64(digits)
    }
}
