extension Sequence<UInt64> {
    /// Ascending ranges that cover these numbers and few others. SQLite steps over several rows in
    /// the time that it takes to look one up.
    var denseRanges: [ClosedRange<UInt64>] {
        var ranges: [ClosedRange<UInt64>] = []
        for number in sorted() {
            if let last = ranges.last, number - last.upperBound <= 3 {
                ranges[ranges.count - 1] = last.lowerBound...number
            } else {
                ranges.append(number...number)
            }
        }
        return ranges
    }
}
