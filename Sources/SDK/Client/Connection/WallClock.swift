package import Primitives

/// The source of the current time for a client and all that is built on it. Tests replace it.
package struct WallClock: Sendable {
    package static let system: WallClock = WallClock(milliseconds: SystemClock.milliseconds)

    private let read: @Sendable () -> UInt64

    package init(milliseconds: @escaping @Sendable () -> UInt64) { read = milliseconds }

    /// Since 1970 UTC.
    package var milliseconds: UInt64 { read() }
    package var seconds: UInt64 { milliseconds / 1_000 }
    package var now: Timestamp { Timestamp(seconds) }
}
