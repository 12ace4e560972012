/// The energy of one unit of a counter.
package enum CounterScale: String, CaseIterable, Codable, Sendable {
    case kilowattHour = "1 kWh"
    case tenthKilowattHour = "0.1 kWh"
    case hundredthKilowattHour = "0.01 kWh"
    case wattHour = "1 Wh"
    case tenthWattHour = "0.1 Wh"
    case megawattHour = "1 MWh"
    case wattMinute = "1 Wmin"
    case wattSecond = "1 Ws"

    var joules: Int128 {
        switch self {
        case .megawattHour: 3_600_000_000
        case .kilowattHour: 3_600_000
        case .tenthKilowattHour: 360_000
        case .hundredthKilowattHour: 36_000
        case .wattHour: 3_600
        case .tenthWattHour: 360
        case .wattMinute: 60
        case .wattSecond: 1
        }
    }

    /// A count in watt-hours, rounded down.
    package func wattHours(_ value: SampleValue) -> UInt64 {
        UInt64(clamping: value.billionths * joules / (3_600 * SampleValue.one))
    }
}
