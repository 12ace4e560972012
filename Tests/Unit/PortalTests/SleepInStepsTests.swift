import Synchronization
import Testing

@testable import PortalCore

@Suite("Sleeping for a time limit")
struct SleepInStepsTests {
    /// Jumps to the end of each sleep, and notes how long it was.
    private final class JumpingClock: Clock {
        let sleeps = Mutex<[Duration]>([])
        let minimumResolution = Duration.zero
        private let start = ContinuousClock.now

        var now: ContinuousClock.Instant { start + sleeps.withLock { $0.reduce(.zero, +) } }

        func sleep(until deadline: ContinuousClock.Instant, tolerance: Duration?) async throws {
            try Task.checkCancellation()
            let length = deadline - now
            sleeps.withLock { $0.append(length) }
        }
    }

    @Test("The whole time passes, and no timer outlasts a step", arguments: [0, 3, 10, 25, 3_601])
    func steps(seconds: Int) async throws {
        let clock = JumpingClock()
        try await clock.sleepInSteps(for: .seconds(seconds))
        let sleeps = clock.sleeps.withLock { $0 }
        #expect(sleeps.reduce(.zero, +) == .seconds(seconds))
        #expect(sleeps.allSatisfy { $0 <= .seconds(10) })
    }

    @Test("Cancelling ends it")
    func cancellation() async {
        let sleeper = Task { try await ContinuousClock().sleepInSteps(for: .seconds(3_600)) }
        sleeper.cancel()
        await #expect(throws: CancellationError.self) { try await sleeper.value }
    }
}
