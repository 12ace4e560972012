import Primitives

extension [ConsumptionSite.Row] {
    /// Moves the month ends of daily and longer rows onto those of the claim.
    ///
    /// A claim's months keep the offset of its first day, so summer time would put an hour's share
    /// of April's bill into March. Shorter rows keep their times, by which they are matched.
    ///
    /// - Parameters:
    ///   - days: the claim's period, as midnights in UTC.
    ///   - offset: the seconds by which the site's clock is ahead of UTC on the first day.
    package func alignedToMonths(of days: Range<Int>, offset: Int) -> [ConsumptionSite.Row] {
        guard allSatisfy({ $0.time.count >= Seconds.day / 2 }) else { return self }
        func aligned(_ time: Int) -> Int {
            let near: Int = time + offset + Seconds.hour
            guard days.contains(near) else { return time }
            let month: Int = Int(CivilMonth(near.timestamp).start.rawValue)
            let isMonthEnd: Bool = month > days.lowerBound && near - month <= 2 * Seconds.hour
            return isMonthEnd ? month - offset : time
        }
        return map {
            ConsumptionSite.Row(
                aligned($0.time.lowerBound)..<aligned($0.time.upperBound), wattHours: $0.wattHours,
                other: $0.other)
        }
    }
}
