package import Client
package import Logging
import ServiceLifecycle
import Synchronization

/// Runs all background work of the portal.
///
/// It never runs an item twice at a time. An item that fails or exceeds its time limit is retried
/// after a growing pause, while the others continue.
package final class Scheduler: Service {
    struct Environment: Sendable {
        let clock: WallClock
        let logger: Logger
        let hasTimers: Bool
        var waitForNode: @Sendable () async throws -> Void
    }

    static let queryTimeLimit: Duration = .seconds(600)
    /// After a failed query for due items.
    static let queryPauses: ClosedRange<Duration> = Duration.seconds(1)...Duration.seconds(60)
    /// How long an item waits whose key is paused. A command can unlock it at any time.
    static let pausedKeyMilliseconds: UInt64 = 60_000
    /// Routines that keep making each other due must not hang ``runUntilIdle()``.
    private static let passLimit: Int = 100

    private let environment: Environment
    private let runners: Mutex<[any AnyRoutineRunner]> = Mutex([])

    /// - Parameters:
    ///   - hasTimers: false for tests, in which routines run only when they are woken.
    ///   - waitForNode: returns when the node has all final blocks.
    package init(
        clock: WallClock, logger: Logger, hasTimers: Bool = true,
        waitForNode: @escaping @Sendable () async throws -> Void
    ) {
        environment = Environment(
            clock: clock, logger: logger, hasTimers: hasTimers, waitForNode: waitForNode)
    }

    /// Registers a routine. Call it before ``run()``.
    ///
    /// - Parameter first: if the routine waits for the node, its items wait for this too.
    package func add(
        _ routine: some Routine, after first: @escaping @Sendable () async throws -> Void = {}
    ) {
        var own: Environment = environment
        own.waitForNode = { [environment] in
            try await environment.waitForNode()
            try await first()
        }
        runners.withLock { $0.append(RoutineRunner(routine, own)) }
    }

    package func run() async {
        await cancelWhenGracefulShutdown {
            await withDiscardingTaskGroup { group in
                for runner in self.runners.withLock({ $0 }) {
                    group.addTask { await runner.serve() }
                }
            }
        }
        // Routines refer back to the scheduler.
        runners.withLock { $0 = [] }
    }

    /// The labels of the routines that fail again and again. One failure is usual at the start.
    package var failingRoutines: [String] {
        runners.withLock { $0 }.map(\.failures).filter { $0.count >= 3 }.map(\.label)
    }

    /// Has routines look for due items before their interval is over.
    package func wake<Work: Routine>(_ type: Work.Type) {
        for runner in runners(of: type) { runner.wake() }
    }

    /// Tries the items again whose keys were paused.
    package func resumePausedWork() {
        for runner in runners.withLock({ $0 }) { runner.resumePausedWork() }
    }

    /// Cancels an item's run, and keeps it from running while a user changes it.
    package func interrupt<Work: Routine, Value>(
        _ item: Work.Item, of type: Work.Type, then change: () async throws -> Value
    ) async throws -> Value {
        guard let runner = runners(of: type).first else { return try await change() }
        return try await runner.interrupt(item, then: change)
    }

    /// Runs all due work, and the work that follows from it. The scheduler must be running.
    package func runUntilIdle() async throws {
        var previous: [Set<AnyHashable>] = []
        for _ in 0..<Self.passLimit {
            var due: [Set<AnyHashable>] = []
            for runner in runners.withLock({ $0 }) { due.append(await runner.runDueItems()) }
            try Task.checkCancellation()
            // Chores and pausing items stay due, so the end is a pass that finds nothing new.
            if due == previous { return }
            previous = due
        }
        throw ClientFailure.failed("the portal's routines do not come to rest")
    }

    private func runners<Work: Routine>(of type: Work.Type) -> [RoutineRunner<Work>] {
        runners.withLock { $0 }.compactMap { $0 as? RoutineRunner<Work> }
    }
}
