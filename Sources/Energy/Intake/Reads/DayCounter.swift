/// Follows a counter that starts again each day, and tells its restarts from its dips.
///
/// The plant's midnight can be at any hour of the file's clock, and its capacity is unknown here.
/// So a value counts from 0 only if the counter's own pace can have produced it in its time.
struct DayCounter {
    private static let night: Int = 8 * 3_600
    /// The most seconds for which a plant generates in a day, and the earliest time that it starts.
    private static let longestDaylight: Int = 14 * 3_600
    private static let dawn: Int = 5 * 3_600
    /// A day's first value may always have the energy of this many seconds at the fastest pace.
    private static let shortestMorning: Int = 3 * 3_600
    /// After a longer pause, a higher value may be all of a new day.
    private static let longestPause: Int = 20 * 3_600

    /// The value up to which the energy is counted.
    private var level: UInt128
    private var levelBefore: UInt128 = 0
    /// The value after a fall that may still turn out to be a dip, and the seconds that it took.
    private var low: (value: UInt128, seconds: Int)?
    /// After a fall by day: its size, and the level of the whole if a part of a sum is missing.
    private var missing: (fall: UInt128, whole: UInt128)?
    /// The rise per second: the latest, and the highest.
    private var pace: UInt128 = 0
    private var fastest: UInt128 = 0
    private var lastRise: Int
    /// The times of the values since a fall by day.
    private var dip: [Int] = []
    /// The same once the latest value has returned from it, with too much energy for one row.
    private(set) var bridged: [Int] = []
    /// The first value, until the counter restarts.
    private var opening: (value: UInt128, time: Int)?
    /// The time of the latest value.
    private(set) var time: Int

    /// - Parameter isStale: whether the value is that of the day before.
    init(_ value: UInt128, at time: Int, isStale: Bool) {
        level = value
        self.time = time
        lastRise = isStale ? time - Self.night : time
        opening = isStale ? nil : (value, time)
    }

    /// The time of the first value, if the day went on for too long to have produced it.
    var carriedOver: Int? {
        guard let opening, lastRise - opening.time > Self.night else { return nil }
        let earlier: Int = max(
            Self.shortestMorning, Self.longestDaylight - (lastRise - opening.time))
        return opening.value > fastest * UInt128(earlier) ? opening.time : nil
    }

    /// Whether the first value after a night without rows is at yesterday's level.
    func continues(to value: UInt128, at now: Int, clock: Int) -> Bool {
        let isTooHigh: Bool =
            fastest > 0 && value > fastest * UInt128(max(Self.shortestMorning, clock - Self.dawn))
        return value == level
            || level > 0 && value > level && (now - time < Self.longestPause || isTooHigh)
    }

    /// Whether a value takes back much of the latest rise, but no more.
    func isAfterSpike(_ value: UInt128, at now: Int) -> Bool {
        lastRise == time && now - time < Self.night && levelBefore > 0 && value >= levelBefore
            && value < level - level / 20
    }

    /// The energy that a later value adds.
    mutating func gain(to value: UInt128, at now: Int) -> UInt128 {
        let seconds: Int = now - time
        let hasRested: Bool = now - lastRise >= Self.night
        if hasRested { opening = nil }
        time = now
        let whole: UInt128 = missing?.whole ?? level
        let base: UInt128? = base(of: value, after: seconds, hasRested: hasRested)
        let isBack: Bool = base == whole && missing == nil && !hasRested
        let isSteep: Bool = isBack && 2 * (value - whole) > 3 * fastest * UInt128(seconds)
        bridged = isSteep ? dip : []
        if hasRested || low == nil && missing == nil || isBack { dip = [] } else { dip.append(now) }
        guard let base else { return 0 }
        if missing == nil { dip = [] }
        if base == 0, hasRested { missing = nil }
        missing?.whole += value - base
        pace = (value - base) / UInt128(seconds)
        fastest = max(fastest, pace)
        levelBefore = base
        level = value
        low = nil
        lastRise = now
        return value - base
    }

    /// The value from which this one counts; nil if it adds nothing.
    private mutating func base(of value: UInt128, after seconds: Int, hasRested: Bool) -> UInt128? {
        if value == level { low = nil }
        guard value != level, value != low?.value else { return nil }
        if let part = missing, value >= level + part.fall - part.fall / 10 {
            missing = nil
            low = nil
            level = max(level, part.whole)
            return value > level ? level : nil
        }
        let isPossible: Bool = fastest == 0 || value <= fastest * UInt128(seconds)
        if let low, value > low.value {
            let isBack: Bool =
                hasRested
                ? !isPossible && value > level && value < 2 * level : value >= level - level / 10
            if !isBack {
                if !hasRested { missing = (level - low.value, max(level, missing?.whole ?? 0)) }
                let next: UInt128 = (value - low.value) / UInt128(seconds)
                let isRestart: Bool = low.value <= (pace + next) * UInt128(low.seconds) * 5 / 8
                let isAfterSpike: Bool = !hasRested && levelBefore > 0 && low.value >= levelBefore
                return isRestart && !isAfterSpike ? 0 : low.value
            }
        }
        if value > level { return level }
        let isSlight: Bool = value >= level - level / (hasRested ? 20 : 2) && seconds < Self.night
        if hasRested, !isSlight, value > 0, isPossible { return 0 }
        // A logger may show yesterday's value until late in the morning.
        low = isSlight ? nil : (value, hasRested ? Self.night : seconds)
        return nil
    }
}
