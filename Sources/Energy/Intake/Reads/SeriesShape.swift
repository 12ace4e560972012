import Primitives

/// What the values of a device's rows are, by how they rise and fall.
package enum ValueKind: String, Sendable {
    /// Energy of the row's window.
    case energy
    /// A counter since the meter was installed.
    case counter
    /// A counter that starts again each day.
    case counterOfDay
    /// A counter that starts again each month, in rows of a day or more.
    case counterOfMonth
    /// The same for each year.
    case counterOfYear
}

/// How the values of one device go on in time.
///
/// The sun tells counters from energy: what a device generates in a quarter of an hour or in an
/// hour rises until noon and falls again, so it never climbs for longer than half of the longest
/// day. A counter does.
struct SeriesShape: Sendable {
    private static let longestMorning = 9 * 3_600
    /// Rows from this length on show no course of the day.
    static let longRow = 12 * 3_600

    private(set) var rises = 0
    private var falls = 0
    /// Falls to less than a fifth.
    private var resets = 0
    /// From when to when values rose without a fall; rows may come with the newest first.
    private var climb: ClosedRange<Int>?
    private var climbRises = 0
    private var isClimb = false
    /// The same for a climb that single falls do not end, but only a night.
    private var dentedClimb: ClosedRange<Int>?
    private var isDentedClimb = false
    private var hasJustFallen = false
    private var smallestAboveZero = UInt128.max
    private var monthlyResets = 0
    private var smallest = UInt128.max
    private var largest: UInt128 = 0
    private var earliest = Int.max
    private var latest = Int.min
    /// Falls from one month to the next, and from one year to the next.
    private var monthlyFalls = 0
    private var yearlyFalls = 0
    private var smallestRise = UInt128.max
    private var largestRise: UInt128 = 0

    /// Takes two values that follow each other in time.
    mutating func add(_ before: (time: Int, value: UInt128), _ after: (time: Int, value: UInt128)) {
        smallest = min(smallest, before.value, after.value)
        largest = max(largest, before.value, after.value)
        earliest = min(earliest, before.time)
        latest = max(latest, after.time)
        if after.value > 0 { smallestAboveZero = min(smallestAboveZero, after.value) }
        if after.value != before.value {
            followDents(before.time...after.time, isRise: after.value > before.value)
        }
        if after.value > before.value {
            rises += 1
            climbRises += 1
            smallestRise = min(smallestRise, after.value - before.value)
            largestRise = max(largestRise, after.value - before.value)
            let from: Int = min(climb?.lowerBound ?? .max, before.time)
            let until: Int = max(climb?.upperBound ?? .min, after.time)
            climb = from...until
            if climbRises >= 4, until - from > SeriesShape.longestMorning { isClimb = true }
        } else if after.value < before.value {
            if after.value <= before.value / 5 { resets += 1 } else { falls += 1 }
            (climb, climbRises) = (nil, 0)
            guard after.time - before.time >= SeriesShape.longRow else { return }
            // Local midnight with an offset lies in the day before, by UTC.
            let (one, other) = (CivilDay(noonAfter: before.time), CivilDay(noonAfter: after.time))
            if one.year != other.year { yearlyFalls += 1 }
            if (one.year, one.month) != (other.year, other.month) {
                monthlyFalls += 1
                if after.value <= before.value / 5 { monthlyResets += 1 }
            }
        }
    }

    private mutating func followDents(_ window: ClosedRange<Int>, isRise: Bool) {
        defer { hasJustFallen = !isRise }
        guard isRise else {
            if hasJustFallen { dentedClimb = nil }
            return
        }
        let pause: Int = 4 * 3_600
        guard window.count <= pause else { return }
        var climb: ClosedRange<Int> = window
        if let known = dentedClimb,
            known.overlaps(window.lowerBound - pause...window.upperBound + pause)
        {
            climb =
                min(known.lowerBound, window.lowerBound)...max(known.upperBound, window.upperBound)
        }
        dentedClimb = climb
        if climb.upperBound - climb.lowerBound > SeriesShape.longestMorning { isDentedClimb = true }
    }

    /// Which counter the values are, if they are one.
    func counterKind(step: Step) -> ValueKind {
        // A lifetime counter that shows 0 while its inverter sleeps has not restarted.
        guard resets > 0, smallestAboveZero <= largest / 2 else { return .counter }
        let days = (latest - earliest) / Step.day.seconds
        guard step.seconds >= SeriesShape.longRow else {
            return resets * 2 >= days ? .counterOfDay : .counter
        }
        let isMonthly = step == .day && monthlyResets > 0 && monthlyResets >= days / 31
        return isMonthly ? .counterOfMonth : .counter
    }

    /// Whether the values never fall.
    var isSteady: Bool { resets == 0 && falls == 0 }

    var mostlyRises: Bool { rises >= 3 && falls * 3 <= rises && resets * 2 <= rises }

    var isSteadyWithinDay: Bool { isSteady && largest > 0 && latest - earliest < Step.day.seconds }

    var isOneDayFromNearZero: Bool {
        rises > 0 && latest - earliest < Step.day.seconds && smallestAboveZero <= largest / 2
    }

    /// Whether a few rising values go on like a counter: in even steps, from near 0 or far from it.
    var isLikeCounter: Bool {
        isSteady && rises >= 2 && largestRise / 3 <= smallestRise
            && (largest / 2 >= smallest || largestRise < smallest / 100)
    }

    /// Whether short rows rise and never decline: a counter on a winter's day, or only a morning.
    var lacksAfternoon: Bool {
        guard rises >= 4 else { return isLikeCounter && largestRise < smallest / 100 }
        let days: Int = (latest - earliest) / Step.day.seconds + 1
        return falls * 8 <= rises && resets * 3 <= rises && resets <= 2 * days
    }

    /// What the values must be; nil where they can be either.
    ///
    /// - Parameter step: the usual distance between rows.
    func kind(step: Step) -> ValueKind? {
        guard step.seconds < SeriesShape.longRow else {
            let drops = falls + resets
            if drops > 0, rises >= 6 * drops {
                let isDaily = step.seconds < 20 * Int(Timestamp.secondsPerDay)
                if drops == yearlyFalls, !isDaily || rises > 31 * (drops + 1) {
                    return .counterOfYear
                }
                if drops == monthlyFalls, isDaily { return .counterOfMonth }
                // A counter with a wrong value or a new meter.
                if rises >= 12 * drops || counterKind(step: step) == .counterOfMonth { return nil }
            }
            // Six days, each sunnier than the one before, are luck; thirteen do not come.
            guard isSteady, rises >= 5 else { return .energy }
            return rises >= 12 ? .counter : nil
        }
        if isClimb, falls * 10 <= rises { return counterKind(step: step) }
        // Energy falls about as often as it rises, and a counter with dips far less often.
        if isDentedClimb, rises >= 4, falls * 3 <= rises, (falls + resets) * 2 <= rises {
            return nil
        }
        // A counter of years changes little in a morning.
        if isSteady, rises >= 4, smallest > largest - smallest { return .counter }
        return .energy
    }
}

extension CivilDay {
    fileprivate init(noonAfter time: Int) {
        let isMidnight = time.isMultiple(of: Int(Timestamp.secondsPerDay))
        self.init(Timestamp(UInt64(clamping: isMidnight ? time : time + SeriesShape.longRow)))
    }
}
