/// The pause after consecutive failures. Times are milliseconds since 1970.
struct Backoff: Sendable {
    let failures: Int
    let pause: Duration
    private let start: UInt64

    init(after previous: Backoff?, within pauses: ClosedRange<Duration>, at now: UInt64) {
        failures = (previous?.failures ?? 0) + 1
        pause = previous.map { min($0.pause * 2, pauses.upperBound) } ?? pauses.lowerBound
        start = now
    }

    /// A clock that was set back must not prolong the pause.
    func isOver(at now: UInt64) -> Bool { now < start || .milliseconds(now - start) >= pause }
}
