package import Primitives

/// What a file has of one device.
package struct SeriesSurvey: Sendable {
    /// Longer rows do not show when the sun shone.
    private static let longestHourlyRow = 3 * 3_600

    /// Rows with a value.
    package private(set) var rows = 0
    /// The first and the last time, on the clock of the file.
    private(set) var first = Int.max
    private(set) var last = Int.min
    /// The end of the latest window, where rows tell theirs.
    private var end = Int.min
    private(set) var spacing = Spacing()
    private(set) var shape = SeriesShape()
    /// The same for long rows without the zeros, which a counter shows when it cannot be read.
    private(set) var shapeAboveZero = SeriesShape()
    private var lastAboveZero: (time: Int, value: UInt128)?
    private(set) var edges = TimeEdges()
    /// The readings of a counter that restarts. Only rows in order of time show them.
    var counted = Counted()
    /// The energy of rows that repeat others, in 10⁻⁹ Wh.
    var repeated: UInt128 = 0
    /// Whether a row's time lies among those of the rows before it.
    private(set) var mayRepeat: Bool = false

    /// A sum of readings, in 10⁻⁹ Wh.
    struct Counted {
        private(set) var total: UInt128 = 0
        private(set) var biggestDay: UInt128 = 0
        private var day: UInt64 = 0
        private var ofDay: UInt128 = 0

        mutating func add(_ read: ReadRecord) {
            guard let start = read.start, start < read.end else { return }
            let days = max(1, (read.end.rawValue - start.rawValue) / Timestamp.secondsPerDay)
            if start.rawValue / Timestamp.secondsPerDay != day { ofDay = 0 }
            day = start.rawValue / Timestamp.secondsPerDay
            total &+= read.nanoWattHours.rawValue
            ofDay &+= read.nanoWattHours.rawValue / UInt128(days)
            biggestDay = max(biggestDay, ofDay)
        }
    }

    /// Whether a row's time is a moment, and no day: then one row alone has no length.
    private(set) var hasClock = false

    /// Whether a row is older than the one before it.
    private(set) var isUnordered = false

    /// What two devices have in common whose rows are the same, in whatever order.
    typealias Likeness = (digest: UInt64, rows: Int)

    /// A sum over all rows with energy, in which each time and value leaves its mark.
    private var digest: UInt64 = 0
    private var rowsWithEnergy = 0

    /// Nil for a few rows: those may be alike by chance.
    var likeness: Likeness? { rowsWithEnergy >= 10 ? (digest, rowsWithEnergy) : nil }

    /// All values, in 10⁻⁹ Wh.
    private var sum: UInt128 = 0
    /// What the values rose by.
    private var gain: UInt128 = 0
    private typealias Point = (time: WrittenTime, value: UInt128, line: Int)
    private var previous: Point?
    /// Also of a row without a value.
    private var previousTime: WrittenTime?
    private var highest: (value: UInt128, line: Int) = (0, 0)
    private var steepest: (value: UInt128, line: Int) = (0, 0)
    /// The line of the first value above 0 that is lower than the one before it.
    private(set) var firstFall: Int?
    /// The offsets of rows next to a change of the clocks, by their time on the wall clock.
    private(set) var offsets: [Int: Int] = [:]
    /// Days on which a counter first shows the day before, and then falls.
    private(set) var staleDays: Set<Int> = []
    private var firstChange = (day: Int.min, time: Int.min)
    private var shortestWindow = Int.max
    private var day = (start: Int.min, sum: UInt128(0), gain: UInt128(0))
    private var biggest = (sum: UInt128(0), gain: UInt128(0))
    private var bestStart = 0
    /// Energy by the hour of the file's clock.
    private var hours = DayCurve()
    private var gainHours = DayCurve()
    /// The number of rises, on which a counter's jumps have little effect.
    private var riseHours: DayCurve = .init()
    /// The first value above 0, where a 0 stands before it, and the most that came later.
    private var firstJump: UInt128?
    private var mostLater: UInt128 = 0

    mutating func add(_ row: RowLog.Row) {
        let time: WrittenTime = row.time
        if let previousTime { measure(from: previousTime, to: time) }
        previousTime = time
        guard row.line > 0 else { return }
        let end: Int? = row.end == .min ? nil : row.end
        let axis = time.axis
        let value = row.energy.rawValue
        if value > highest.value { highest = (value, row.line) }
        rows += 1
        if value > 0 {
            rowsWithEnergy += 1
            digest &+= SeriesSurvey.mixed(UInt64(bitPattern: Int64(axis)), UInt64(clamping: value))
        }
        if end == nil { edges.add(time) }
        if value > 0, first <= axis, axis <= last { mayRepeat = true }
        first = min(first, axis)
        last = max(last, axis)
        if let end { self.end = max(self.end, end) }
        hasClock = hasClock || (!time.isDay && !axis.isMultiple(of: Int(Timestamp.secondsPerDay)))
        sum &+= value
        if !time.isDay { hours.add(value, at: axis) }
        if let end { shortestWindow = min(shortestWindow, end - axis) }
        let start = axis - axis % Int(Timestamp.secondsPerDay)
        if start != day.start { day = (start, 0, 0) }
        // A month in one row is no day.
        let length = end.map { $0 - axis } ?? 0
        let days = UInt128(max(1, length / Int(Timestamp.secondsPerDay)))
        day.sum &+= value / days
        if let previous, previous.time.axis < axis {
            follow(previous, (time, value, row.line))
        } else if let previous, previous.time.axis > axis {
            isUnordered = true
            follow((time, value, row.line), previous)
        }
        if day.sum > biggest.sum { bestStart = day.start }
        biggest = (max(biggest.sum, day.sum), max(biggest.gain, day.gain))
        previous = (time, value, row.line)
        guard value > 0 else { return }
        if let last = lastAboveZero, abs(axis - last.time) >= SeriesShape.longRow {
            if last.time < axis {
                shapeAboveZero.add(last, (axis, value))
            } else {
                shapeAboveZero.add((axis, value), last)
            }
        }
        lastAboveZero = (axis, value)
    }

    private mutating func measure(from: WrittenTime, to: WrittenTime) {
        // Days and months with offsets are even on the wall clock only.
        guard from.isMidnight, to.isMidnight else { return spacing.add(from.axis, to.axis) }
        spacing.add(from.wallSeconds, to.wallSeconds)
        guard from.offset != to.offset else { return }
        offsets[from.wallSeconds] = from.offset
        offsets[to.wallSeconds] = to.offset
    }

    private mutating func follow(_ before: Point, _ after: Point) {
        let (from, to) = (before.time, after.time)
        if after.value > before.value + steepest.value {
            steepest = (after.value - before.value, after.line)
        }
        if firstFall == nil, after.value > 0, after.value < before.value { firstFall = after.line }
        shape.add((from.axis, before.value), (to.axis, after.value))
        rise(from: before.value, to: after.value, within: to.axis - from.axis)
        if after.value > before.value, to.axis - from.axis <= SeriesSurvey.longestHourlyRow {
            gainHours.add(after.value - before.value, at: to.axis)
            riseHours.add(1, at: (from.axis + to.axis) / 2)
        }
        let day = from.dayNumber
        guard day == to.dayNumber, before.value != after.value,
            firstChange.day != day || from.axis < firstChange.time
        else { return }
        firstChange = (day, from.axis)
        let isMorning = from.wallSeconds % Int(Timestamp.secondsPerDay) < SeriesShape.longRow
        if after.value < before.value - before.value / 20, isMorning {
            staleDays.insert(day)
        } else {
            staleDays.remove(day)
        }
    }

    /// The length of its rows; nil for a single one without an end.
    var rowSeconds: Int? { shortestWindow < .max ? shortestWindow : spacing.common?.seconds }

    /// The hours in which it generates; nil if the rows are too long to show them.
    package func curve(_ kind: ValueKind) -> DayCurve? {
        guard let rowSeconds, rowSeconds <= SeriesSurvey.longestHourlyRow else { return nil }
        return kind == .energy ? hours : riseHours
    }

    /// Whether the rows show the course of the day, and no four hours of it are dark.
    func hasNoNight(_ kind: ValueKind) -> Bool {
        curve(kind) != nil && (kind == .energy ? hours : gainHours).hasNoNight
    }

    /// The line of the largest value, or of a counter's largest rise.
    package func highestLine(_ kind: ValueKind) -> Int {
        kind == .energy ? highest.line : steepest.line
    }

    /// Two numbers as one in which each of their bits counts (as in SplitMix64).
    private static func mixed(_ one: UInt64, _ other: UInt64) -> UInt64 {
        var bits = one &* 0x9E37_79B9_7F4A_7C15 ^ other
        bits = (bits ^ bits >> 30) &* 0xBF58_476D_1CE4_E5B9
        bits = (bits ^ bits >> 27) &* 0x94D0_49BB_1331_11EB
        return bits ^ bits >> 31
    }

    private mutating func rise(from before: UInt128, to after: UInt128, within seconds: Int) {
        guard after >= before else { return }
        var before = before
        if before == 0, !isUnordered, let level = lastAboveZero?.value, level <= after {
            before = level
        }
        let step = after - before
        if before == 0, gain == 0, firstJump == nil, step > 0 {
            firstJump = step
            return
        }
        gain &+= step
        // Counters that are a month apart did not gain it all in a day.
        day.gain &+= step / UInt128(max(1, seconds / Int(Timestamp.secondsPerDay)))
        mostLater = max(mostLater, step)
    }

    /// Whether a counter's first 0 was shown before the inverter woke up: what came next is more
    /// than any later row counted, by far.
    var beginsAsleep: Bool {
        guard let firstJump, mostLater > 0 else { return false }
        return firstJump / 10 > mostLater
    }

    /// The energy that the rows stand for.
    package func energy(_ kind: ValueKind) -> WattHours {
        switch kind {
        case .energy: whole(sum - min(sum, repeated))
        case .counter: whole(gain &+ (beginsAsleep ? 0 : firstJump ?? 0))
        case .counterOfDay, .counterOfMonth, .counterOfYear: whole(counted.total)
        }
    }

    /// The first and the last time, on the clock of the file.
    package var period: ClosedRange<Timestamp>? {
        guard first <= last, first >= 0 else { return nil }
        return Timestamp(UInt64(first))...Timestamp(UInt64(last))
    }

    /// The same up to the last moment of the last window, where rows tell theirs.
    var covered: ClosedRange<Timestamp>? {
        period.map { $0.lowerBound...max($0.upperBound, Timestamp(UInt64(max(end, 1) - 1))) }
    }

    /// Rows of a day or more that are missing between others, and the day of the first one.
    package var missing: (count: Int, first: CivilDay)? {
        guard let gaps = spacing.missing, let step = spacing.common?.seconds else { return nil }
        // A row out of order looks like a gap, but leaves no room for more rows.
        let count = min(gaps.count, (last - first + step / 2) / step + 1 - rows)
        return count > 0 ? (count, CivilDay(Timestamp(UInt64(max(0, gaps.first))))) : nil
    }

    /// The day with the most energy.
    package var bestDay: CivilDay { CivilDay(Timestamp(UInt64(max(0, bestStart)))) }

    /// The most in a day.
    package func biggestDay(_ kind: ValueKind) -> WattHours {
        guard kind == .energy else {
            return whole(kind == .counter ? biggest.gain : counted.biggestDay)
        }
        // A row with one time lasts until the next: a week's energy is not a day's.
        let days = end == .min ? (spacing.common?.seconds ?? 0) / Int(Timestamp.secondsPerDay) : 1
        return whole(biggest.sum / UInt128(max(1, days)))
    }

    private func whole(_ value: UInt128) -> WattHours {
        WattHours(UInt64(clamping: value / NanoWattHours.perWattHour))
    }
}
