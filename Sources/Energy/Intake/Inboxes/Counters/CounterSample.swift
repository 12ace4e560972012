package import Primitives

/// A value of a series at a time.
package struct CounterSample: Hashable, Sendable {
    /// Longer than a day can wait for a silent series.
    package static let keptDays: UInt64 = 45

    package let time: Timestamp
    package let value: SampleValue

    package init(time: Timestamp, value: SampleValue) { (self.time, self.value) = (time, value) }

    package static func oldestKept(at now: Timestamp) -> Timestamp {
        Timestamp(now.rawValue - min(now.rawValue, keptDays * Timestamp.secondsPerDay))
    }

    /// A sample on the full hour closes the hour before it, so that a day can end at midnight.
    package var hour: UInt64 { (time.rawValue + 3_599) / 3_600 }

    /// Whether to keep this sample instead of another of its hour. Inverters that shut down at
    /// dusk report zero, which must not hide their last count.
    package func replaces(_ other: CounterSample) -> Bool {
        (value > .zero) == (other.value > .zero) ? time >= other.time : value > .zero
    }
}
