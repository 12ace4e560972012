import Primitives

/// The unit of a write's timestamps.
package struct TimePrecision: Sendable {
    private let nanoseconds: Int128

    /// Takes the names of InfluxDB 1 and 2. The empty name means nanoseconds.
    package init?(_ name: String) {
        switch name {
        case "", "n", "ns": nanoseconds = 1
        case "u", "us", "µ": nanoseconds = 1_000
        case "ms": nanoseconds = 1_000_000
        case "s": nanoseconds = 1_000_000_000
        case "m": nanoseconds = 60_000_000_000
        case "h": nanoseconds = 3_600_000_000_000
        default: return nil
        }
    }

    func time(_ count: Int64) -> Timestamp {
        min(.maximum, Timestamp(UInt64(clamping: Int128(count) * nanoseconds / 1_000_000_000)))
    }
}
