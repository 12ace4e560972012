import Foundation
package import Primitives
import Wire

/// Wh by month, from January on.
package typealias MonthTotals = InlineArray<12, UInt64>

extension StateKey {
    /// The keys of a device's months in a UTC year.
    static func months(of device: DeviceID, in year: Int) -> ClosedRange<StateKey> {
        let january: StateKey = StateKey(.deviceMonth, device.rawValue, UInt64(12 * year))
        return january...StateKey(.deviceMonth, device.rawValue, january.word1 + 11)
    }

    /// The position of a month's key in ``MonthTotals``.
    var monthIndex: Int { Int(word1 % 12) }
}

extension StateReader {
    package func monthTotals(of device: DeviceID, in year: Int) throws -> MonthTotals {
        let months: ClosedRange<StateKey> = StateKey.months(of: device, in: year)
        var totals: MonthTotals = MonthTotals(repeating: 0)
        var probe: StateKey? = months.upperBound
        while let key = probe, months.contains(key),
            let leaf = try last(atOrBefore: key, downTo: months.lowerBound)
        {
            totals[leaf.key.monthIndex] = leaf.value.withUnsafeBytes(
                ProtoDeviceMonthValue.wattHours)
            probe = leaf.key.predecessor
        }
        return totals
    }
}
