import Client
import Primitives
import Synchronization

/// A clock that runs like the system's, and jumps forward when a test says so.
final class MovableClock: Sendable {
    private let offset = Atomic<Int64>(0)

    /// - Parameter start: nil for the system's time.
    init(at start: Timestamp? = nil) {
        if let start { set(to: start) }
    }

    var wall: WallClock {
        WallClock {
            UInt64(Int64(SystemClock.milliseconds()) + self.offset.load(ordering: .relaxed))
        }
    }

    var now: Timestamp { wall.now }

    /// A running node needs a time that never goes back.
    func set(to time: Timestamp) {
        let difference = Int64(time.rawValue * 1_000) - Int64(SystemClock.milliseconds())
        offset.store(difference, ordering: .relaxed)
    }

    func advance(days: UInt64 = 0, seconds: UInt64 = 0) {
        offset.add(Int64(days * Timestamp.secondsPerDay + seconds) * 1_000, ordering: .relaxed)
    }
}
