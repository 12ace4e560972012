extension [DRECRange] {
    /// The first D-RECs of these ranges; all if there are fewer.
    package func first(kilowattHours: UInt64) -> [DRECRange] {
        var left: UInt64 = kilowattHours
        return compactMap { range in
            let count: UInt64 = Swift.min(left, range.count)
            left -= count
            return DRECRange(
                series: range.series, first: range.first,
                last: DRECSerial(range.first.rawValue + count - 1))
        }
    }
}
