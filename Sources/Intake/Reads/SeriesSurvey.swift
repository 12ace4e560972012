package import Primitives

/// What a file has of one device.
package struct SeriesSurvey: Sendable {
    /// Rows with a value.
    package private(set) var rows = 0
    /// The first and the last time, on the clock of the file.
    private(set) var first = Int.max
    private(set) var last = Int.min
    /// The end of the latest window, where rows tell theirs.
    private var end = Int.min
    private(set) var spacing = Spacing()
    private(set) var shape = SeriesShape()
    /// Whether a row's time is a moment, and no day: then one row alone has no length.
    private(set) var hasClock = false

    /// Whether a row is older than the one before it.
    private(set) var isUnordered = false

    /// What two devices have in common whose rows are the same, in whatever order.
    struct Likeness: Hashable {
        fileprivate let rows: Int
        fileprivate let digest: UInt64
    }

    /// A sum over all rows with energy, in which each time and value leaves its mark.
    private var digest: UInt64 = 0
    private var rowsWithEnergy = 0

    /// Nil for a few rows: those may be alike by chance.
    var likeness: Likeness? {
        rowsWithEnergy >= 10 ? Likeness(rows: rowsWithEnergy, digest: digest) : nil
    }

    /// All values, in 10⁻⁹ Wh.
    private var sum: UInt128 = 0
    /// What the values rose by, and what they began with after each fall.
    private var gain: UInt128 = 0
    private var restarts: UInt128 = 0
    private var previous: (time: Int, value: UInt128)?
    private var day = (start: Int.min, sum: UInt128(0), gain: UInt128(0))
    private var biggest = (sum: UInt128(0), gain: UInt128(0))
    private var bestStart = 0
    /// Energy by the hour of the file's clock.
    private var hours = [UInt128](repeating: 0, count: 24)
    /// The first value above 0, where a 0 stands before it, and the most that came later.
    private var firstJump: UInt128?
    private var mostLater: UInt128 = 0

    /// - Parameter end: of the row's window, where it tells both.
    mutating func add(
        _ time: WrittenTime, _ energy: NanoWattHours, until end: WrittenTime? = nil
    ) {
        let axis = time.axis
        let value = energy.rawValue
        rows += 1
        if value > 0 {
            rowsWithEnergy += 1
            digest &+= SeriesSurvey.mixed(UInt64(bitPattern: Int64(axis)), UInt64(clamping: value))
        }
        first = min(first, axis)
        last = max(last, axis)
        if let end { self.end = max(self.end, end.axis) }
        hasClock = hasClock || (!time.isDay && !axis.isMultiple(of: Int(Timestamp.secondsPerDay)))
        sum &+= value
        if axis >= 0 { hours[axis / 3_600 % 24] &+= value }
        let start = axis - axis % Int(Timestamp.secondsPerDay)
        if start != day.start { day = (start, 0, 0) }
        // A month in one row is no day.
        let length = end.map { $0.axis - axis } ?? 0
        let days = UInt128(max(1, length / Int(Timestamp.secondsPerDay)))
        day.sum &+= value / days
        if let previous, previous.time != axis {
            spacing.add(previous.time, axis)
            isUnordered = isUnordered || axis < previous.time
            let isLater = previous.time < axis
            let before = isLater ? previous : (time: axis, value: value)
            let after = isLater ? (time: axis, value: value) : previous
            shape.add(before, after)
            rise(from: before.value, to: after.value, within: after.time - before.time)
        } else if previous == nil {
            restarts = value
        }
        if day.sum > biggest.sum { bestStart = day.start }
        biggest = (max(biggest.sum, day.sum), max(biggest.gain, day.gain))
        previous = (axis, value)
    }

    /// Two numbers as one in which each of their bits counts (as in SplitMix64).
    private static func mixed(_ one: UInt64, _ other: UInt64) -> UInt64 {
        var bits = one &* 0x9E37_79B9_7F4A_7C15 ^ other
        bits = (bits ^ bits >> 30) &* 0xBF58_476D_1CE4_E5B9
        bits = (bits ^ bits >> 27) &* 0x94D0_49BB_1331_11EB
        return bits ^ bits >> 31
    }

    private mutating func rise(from before: UInt128, to after: UInt128, within seconds: Int) {
        guard after >= before else {
            restarts &+= after
            return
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
        let counted = gain &+ (beginsAsleep ? 0 : firstJump ?? 0)
        return switch kind {
        case .energy: whole(sum)
        case .counter: whole(counted)
        case .counterOfDay: whole(counted &+ restarts)
        }
    }

    /// The first and the last time, on the clock of the file.
    package var period: ClosedRange<Timestamp>? {
        guard first <= last, first >= 0 else { return nil }
        return Timestamp(UInt64(first))...Timestamp(UInt64(last))
    }

    /// The same up to the last moment of the last window, where rows tell theirs.
    package var covered: ClosedRange<Timestamp>? {
        period.map { $0.lowerBound...max($0.upperBound, Timestamp(UInt64(max(end, 1) - 1))) }
    }

    /// How much of the energy of rows by the hour is from the middle of the night, in per cent, if
    /// the file's clock is UTC and the device at this longitude; nil for days and counters.
    package func nightPercent(longitude: Double) -> Int? {
        guard sum > 0, let step = spacing.common, step.seconds <= 3_600, !shape.isSteady else {
            return nil
        }
        let night = hours.indices.filter { hour in
            let local = (Double(hour) + 0.5 + longitude / 15 + 24)
                .truncatingRemainder(dividingBy: 24)
            return local < 3 || local >= 21
        }
        return Int(night.reduce(UInt128(0)) { $0 + hours[$1] } * 100 / sum)
    }

    /// Rows of a day or more that are missing between others, and the day of the first one.
    package var missing: (count: Int, first: CivilDay)? {
        spacing.missing.map { ($0.count, CivilDay(Timestamp(UInt64(max(0, $0.first))))) }
    }

    /// The day with the most energy.
    package var bestDay: CivilDay { CivilDay(Timestamp(UInt64(max(0, bestStart)))) }

    /// The most in a day.
    package func biggestDay(_ kind: ValueKind) -> WattHours {
        whole(kind == .energy ? biggest.sum : biggest.gain)
    }

    private func whole(_ value: UInt128) -> WattHours {
        WattHours(UInt64(clamping: value / NanoWattHours.perWattHour))
    }
}
