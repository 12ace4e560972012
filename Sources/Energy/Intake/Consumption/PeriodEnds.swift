import Primitives

/// Finds out whether periods include their last day or month, as those on bills do.
struct PeriodEnds {
    private var previous: [ExternalID: (start: Int, end: Int, next: Int)] = [:]
    private var hasInclusive = false
    private var hasExclusive = false

    /// Nil if no period is between two dates.
    var areInclusive: Bool? { previous.isEmpty ? nil : hasInclusive && !hasExclusive }

    mutating func add(_ value: RowReader.Value) {
        guard let start = value.start, let end = value.end, start.isDay, end.isDay,
            previous.count <= ConsumptionFile.siteLimit
        else { return }
        let row = (start: start.wallSeconds, end: end.wallSeconds, next: end.wallSecondsAfter)
        if row.start == row.end {
            hasInclusive = true
        } else if case .months(let count) = Step(from: row.start, to: row.end) {
            // "January to March" has three months, but "January to January" twelve.
            if end.precision == .month, !count.isMultiple(of: 12) { hasInclusive = true }
        } else if case .months = Step(from: row.start, to: row.next) {
            hasInclusive = true
        }
        if end.precision == .day, row.start < row.end,
            [row.start, row.end].allSatisfy({ CivilDay(Timestamp(UInt64(clamping: $0))).day == 1 })
        {
            hasExclusive = true
        }
        guard let other = previous.updateValue(row, forKey: value.device), other.start != row.start
        else { return }
        let (first, second) = other.start < row.start ? (other, row) : (row, other)
        if first.end == second.start { hasExclusive = true }
        if first.next == second.start, first.end - first.start > Step.day.seconds {
            hasInclusive = true
        }
    }
}
