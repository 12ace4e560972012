import Intake
package import Primitives

extension ReadForecast.Series {
    /// The hours of all gaps of a day or more between rows, and the start of the first gap.
    package var gaps: (hours: UInt64, first: Timestamp)? {
        let gaps = zip(rows, rows.dropFirst()).compactMap { earlier, later -> Range<UInt64>? in
            let end = earlier.record.end.rawValue
            guard let start = later.record.start?.rawValue, start >= end + Timestamp.secondsPerDay
            else { return nil }
            return end..<start
        }
        return gaps.first.map {
            (UInt64(gaps.reduce(0) { $0 + $1.count } / 3_600), Timestamp($0.lowerBound))
        }
    }
}
