import Primitives

/// The columns of a table with one row a day and one column for each hour or quarter of an hour.
struct DaySlots {
    /// Seconds from midnight, for each column.
    let windows: [Range<Int>]

    /// Nil unless all names are times of day in even steps: `00:00-01:00`, or `00:00`.
    init?(_ names: [String]) {
        let day = Int(Timestamp.secondsPerDay)
        let halves = names.map { PeriodText($0) }
        var times = zip(names, halves).compactMap {
            Clock(Array(($1?.start ?? $0).utf8)[...])?.seconds
        }
        guard times.count == names.count, times.count >= 6 else { return nil }
        if times.last == 0 { times[times.count - 1] = day }
        let step = times[1] - times[0]
        guard step > 0, zip(times, times.dropFirst()).allSatisfy({ $1 - $0 == step }) else {
            return nil
        }
        // Columns that run up to midnight are named by their ends.
        let shift = halves[0] == nil && times.last == day ? step : 0
        guard times[0] >= shift else { return nil }
        windows = times.map { $0 - shift..<$0 - shift + step }
    }
}
