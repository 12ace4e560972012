import Foundation
package import Primitives

/// The one place where the system's clock is read.
package enum SystemClock {
    /// Milliseconds since 1970 UTC.
    package static func milliseconds() -> UInt64 {
        UInt64(max(0, Date().timeIntervalSince1970 * 1_000))
    }

    /// Seconds since 1970 UTC.
    package static var seconds: UInt64 { milliseconds() / 1_000 }

    package static var now: Timestamp { Timestamp(seconds) }

    /// Milliseconds of a clock that never goes back.
    package static func uptime() -> UInt64 {
        let (seconds, attoseconds) = (ContinuousClock.now - started).components
        return UInt64(max(0, seconds)) * 1_000
            + UInt64(max(0, attoseconds / 1_000_000_000_000_000))
    }

    private static let started = ContinuousClock.now
}
