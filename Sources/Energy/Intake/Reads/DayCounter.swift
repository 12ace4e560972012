/// Follows a counter that starts again each day, and tells its restarts from its dips.
///
/// The plant's midnight can be at any hour of the file's clock. So a fall is a restart if the
/// counter had rested for a night, or if it then goes on from the lower value.
struct DayCounter {
    private static let night: Int = 8 * 3_600

    /// The value up to which the energy is counted.
    private var level: UInt128
    private var levelBefore: UInt128 = 0
    /// The value after a fall that may still turn out to be a dip.
    private var low: UInt128?
    private var lastRise: Int
    /// The time of the latest value.
    private(set) var time: Int

    /// - Parameter isStale: whether the value is that of the day before.
    init(_ value: UInt128, at time: Int, isStale: Bool) {
        level = value
        self.time = time
        lastRise = isStale ? time - Self.night : time
    }

    /// Whether the counter has only kept its value, or returned to it.
    func shows(_ value: UInt128) -> Bool { value == level }

    /// Whether a value takes back much of the latest rise, but no more.
    func isAfterSpike(_ value: UInt128, at now: Int) -> Bool {
        lastRise == time && now - time < Self.night && levelBefore > 0 && value >= levelBefore
            && value < level - level / 20
    }

    /// The energy that a later value adds.
    mutating func gain(to value: UInt128, at now: Int) -> UInt128 {
        let hasRested: Bool = now - lastRise >= Self.night
        let hasGap: Bool = now - time >= Self.night
        time = now
        if value == level {
            low = nil
            return 0
        }
        if let low, value > low {
            if hasRested { return count(value, from: 0) }
            if value < level - level / 10 {
                // After a spike the counter goes on where it was before.
                return count(value, from: levelBefore > 0 && low >= levelBefore ? low : 0)
            }
        }
        if value > level { return count(value, from: level) }
        let isSlight: Bool = value >= level - level / (hasRested ? 20 : 2) && !hasGap
        if hasRested, !isSlight, value > 0 { return count(value, from: 0) }
        low = isSlight ? nil : value
        return 0
    }

    private mutating func count(_ value: UInt128, from base: UInt128) -> UInt128 {
        levelBefore = base
        level = value
        low = nil
        lastRise = time
        return value - base
    }
}
