package import Primitives

/// A month of a device: what was generated on each day, and what the ceilings of now allow.
package struct DeviceMonthRecord: Sendable {
    package let month: CivilMonth
    /// Wh of each day of the month, the first day first.
    package let days: [UInt64]
    /// Ceilings in Wh by the parameters in force now.
    package let dayLimit: UInt64
    package let monthLimit: UInt64
    /// Wh that would surprise nobody; nil where the network expects nothing.
    package let expected: ClosedRange<UInt64>?

    package init(
        month: CivilMonth, days: [UInt64], dayLimit: UInt64, monthLimit: UInt64,
        expected: ClosedRange<UInt64>? = nil
    ) {
        self.expected = expected
        self.month = month
        self.days = days
        self.dayLimit = dayLimit
        self.monthLimit = monthLimit
    }
}

extension DeviceMonthRecord: Described {
    package static let fields = Fields<DeviceMonthRecord>("Month") {
        Field("month", "Month", .month) { $0.month }
        Field("wattHours", "Energy", .wattHours) { $0.days.reduce(0, &+) }
        Field("dayWattHours", "By day", .list(.wattHours)) { $0.days }
        Field("dayLimitWattHours", "Daily ceiling", .wattHours) { $0.dayLimit }
        Field("monthLimitWattHours", "Monthly ceiling", .wattHours) { $0.monthLimit }
        Field("expectedFromWattHours", "Expected from", .wattHoursOrNone) {
            $0.expected?.lowerBound ?? 0
        }
        Field("expectedToWattHours", "Expected to", .wattHoursOrNone) {
            $0.expected?.upperBound ?? 0
        }
    }
}

extension CivilMonth {
    /// `2021-03`
    package var text: String { "\(year)-\(month < 10 ? "0" : "")\(month)" }
}
