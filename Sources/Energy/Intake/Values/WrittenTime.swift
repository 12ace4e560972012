import Localization
import Primitives

/// A moment as a file writes it, not yet placed on the UTC axis.
///
/// ISO 8601 (`2021-12-17`, `2021-12-17T08:15`, `2021-12-17 08:15:30.5+05:30`, `…Z`) and what
/// ``LooseTime`` knows. Fractions of a second are cut off: always downwards, so windows that
/// touched still touch.
struct WrittenTime {
    /// What the text names: a moment, or a whole day or month by its first one.
    enum Precision {
        case moment, day, month
    }

    /// Seconds from 1970-01-01T00:00:00 on the wall clock of the place.
    var wallSeconds: Int
    /// Seconds east of UTC; nil when the text says none.
    let offset: Int?
    let precision: Precision

    /// Whether the text is a day without a time: where it begins, whatever clocks show then.
    var isDay: Bool { precision != .moment }

    /// Seconds by which a file's times are compared: UTC where it has offsets, else its wall clock.
    var axis: Int { wallSeconds - (offset ?? 0) }

    private init(wallSeconds: Int, offset: Int?) {
        (self.wallSeconds, self.offset, precision) = (wallSeconds, offset, .moment)
    }

    /// A later time on the same clock.
    func later(by seconds: Int) -> WrittenTime {
        seconds == 0 ? self : WrittenTime(wallSeconds: wallSeconds + seconds, offset: offset)
    }

    /// The time that the clock shows this many seconds after the same day's midnight.
    func at(clock seconds: Int) -> WrittenTime {
        WrittenTime(wallSeconds: dayNumber * Step.day.seconds + seconds, offset: offset)
    }

    /// The start of the next day, or of the next month if the text names a month.
    var wallSecondsAfter: Int { (precision == .month ? Step.months(1) : .day).shift(wallSeconds) }

    /// Days since 1970 on its own clock.
    var dayNumber: Int { wallSeconds / Int(Timestamp.secondsPerDay) }

    var day: CivilDay { CivilDay(Timestamp(UInt64(clamping: wallSeconds))) }

    /// Whether its clock shows 00:00.
    var isMidnight: Bool { wallSeconds.isMultiple(of: Int(Timestamp.secondsPerDay)) }

    init(_ moment: Timestamp) {
        (wallSeconds, offset, precision) = (Int(moment.rawValue), 0, .moment)
    }

    /// - Parameter order: which number is the day where a date alone cannot tell.
    /// - Throws: ``ValueProblem`` when the text is not of the form or no such moment exists.
    init(_ text: String, order: DateOrder? = nil) throws(ValueProblem) {
        guard !text.isEmpty else { throw ValueProblem.noTime }
        let text = text.withPlainDigits
        var reader = DigitReader(text.utf8)
        if let year = reader.number(4), reader.skip("-"), let month = reader.number(2),
            reader.skip("-"), let day = reader.number(2)
        {
            guard let date = CivilDay(year: year, month: month, day: day) else {
                throw ValueProblem(
                    Phrase("“{text}” is not a date in the years 1970 to 9999", ["text": text.cell]))
            }
            let start = Int(date.start.rawValue)
            if reader.isAtEnd {
                (wallSeconds, offset, precision) = (start, nil, .day)
                return
            }
            if reader.skip("T") || reader.skip("t") || reader.skip(" "),
                let time = reader.timeOfDay()
            {
                let zone = reader.isAtEnd ? nil : reader.zone()
                if reader.isAtEnd {
                    (wallSeconds, offset, precision) = (start + time, zone, .moment)
                    return
                }
            }
        }
        guard let loose = LooseTime(text, order: order) else { throw WrittenTime.malformed(text) }
        offset = loose.offset
        switch loose.date {
        case .day(let day):
            wallSeconds = Int(day.start.rawValue) + (loose.seconds ?? 0)
            precision = loose.seconds == nil ? .day : .moment
        case .month(let year, let month):
            guard let day = CivilDay(year: year, month: month, day: 1), loose.seconds == nil else {
                throw WrittenTime.malformed(text)
            }
            wallSeconds = Int(day.start.rawValue)
            precision = .month
        case .open(let first, let second):
            throw ValueProblem(
                Phrase(
                    "“{text}” can be {first} or {second}.",
                    ["text": text.cell, "first": first, "second": second]),
                remedy: .set(.dates, to: "dmy", "mdy"))
        }
    }

    /// The moment in UTC; `zone` counts only where the text has no offset.
    ///
    /// The first time that clocks skip is the moment at which they do: an hour that ends with it
    /// touches the next one, and in some zones a day begins with it.
    ///
    /// An hour that clocks show twice is told apart by the row before it.
    ///
    /// - Parameter previous: the moment of the same device's row before.
    /// - Throws: ``ValueProblem`` when the wall clock of the zone skips any other time, or repeats
    ///   it and no row tells which is meant, or when it lies before 1970.
    func moment(
        in zone: Zone, after previous: Timestamp? = nil
    ) throws(ValueProblem) -> Timestamp {
        if let offset { return try WrittenTime.timestamp(wallSeconds - offset) }
        let moments: [Int] = zone.moments(at: wallSeconds)
        guard let first = moments.first else {
            guard let jump = zone.boundaries(at: wallSeconds).first else {
                throw ValueProblem(
                    Phrase("a time that the clocks of {zone} skip", ["zone": zone.name]))
            }
            return try WrittenTime.timestamp(jump)
        }
        guard moments.count > 1, !isDay else { return try WrittenTime.timestamp(first) }
        // Only rows next to each other tell: the first hour comes behind the one before it.
        guard let previous, let second = moments.max(), second - first <= 7_200,
            (first - 7_200...second).contains(Int(previous.rawValue))
        else {
            throw ValueProblem(
                Phrase(
                    "a time that the clocks of {zone} show twice: write its offset",
                    ["zone": zone.name]))
        }
        return try WrittenTime.timestamp(Int(previous.rawValue) < first ? first : second)
    }

    static func timestamp(_ seconds: Int) throws(ValueProblem) -> Timestamp {
        guard let value = UInt64(exactly: seconds), Timestamp(value) <= .maximum else {
            throw ValueProblem(Phrase("a time outside of 1970 to 9999"))
        }
        return Timestamp(value)
    }

    static func malformed(_ text: String) -> ValueProblem {
        ValueProblem(
            Phrase("“{text}” is not a date or time, such as 2021-12-17 08:15", ["text": text.cell]))
    }
}
