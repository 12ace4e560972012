package import Primitives
package import Wire

extension ProtoDeviceMonthValue {
    /// The seconds of a period that this month's readings cover.
    package func coveredSeconds(of month: CivilMonth, within period: Range<Timestamp>) -> UInt64 {
        let wanted = period.lowerBound.rawValue..<period.upperBound.rawValue
        var (position, seconds) = (month.start.rawValue, UInt64(0))
        // The leaf alternates the lengths of gaps and of covered intervals.
        for (index, length) in covered.enumerated() {
            let interval = position..<position + UInt64(length)
            if !index.isMultiple(of: 2) { seconds += UInt64(interval.clamped(to: wanted).count) }
            position = interval.upperBound
        }
        return seconds
    }
}
