import Client
import Primitives
import Synchronization

/// A ``RoutineRunner`` of any routine.
protocol AnyRoutineRunner: Sendable {
    /// The routine's label, and the most failures in a row of its query or any item.
    var failures: (label: String, count: Int) { get }
    func serve() async
    func wake()
    func resumePausedWork()
    /// Wakes the routine, and returns the items that were due once it is idle again.
    func runDueItems() async -> Set<AnyHashable>
}

/// Runs the items of one routine for the ``Scheduler``.
final class RoutineRunner<Work: Routine>: AnyRoutineRunner {
    private typealias Signal = AsyncStream<Void>

    private enum Ending: Sendable {
        case done
        case interrupted
        case timedOut
        case failed(any Error)
    }

    private struct TimedOut: Error, CustomStringConvertible {
        let description: String = "cancelled at its time limit"
    }

    private struct State: Sendable {
        var queue: RoutineQueue<Work.Item>
        var needsQuery: Bool = true
        var queryBackoff: Backoff?
        /// Finishing one interrupts its item.
        var stops: [Work.Item: Signal.Continuation] = [:]
        /// Callers that wait until the routine is idle, and the items that were due meanwhile.
        var watchers: [Signal.Continuation] = []
        var watched: Set<Work.Item> = []
    }

    private let routine: Work
    private let environment: Scheduler.Environment
    private let report: RoutineReport
    private let state: Mutex<State>
    private let turns: TurnQueue<Work.Item> = TurnQueue(width: 1)
    private let changes: (stream: Signal, continuation: Signal.Continuation) =
        Signal.makeStream(bufferingPolicy: .bufferingNewest(1))

    private var clock: WallClock { environment.clock }

    init(_ routine: Work, _ environment: Scheduler.Environment) {
        self.routine = routine
        self.environment = environment
        report = RoutineReport(schedule: routine.schedule, logger: environment.logger)
        state = Mutex(State(queue: RoutineQueue(routine.schedule)))
    }

    var failures: (label: String, count: Int) {
        (
            routine.schedule.label,
            state.withLock { max($0.queue.failures, $0.queryBackoff?.failures ?? 0) }
        )
    }

    /// Returns when it is cancelled.
    func serve() async {
        await withDiscardingTaskGroup { group in
            group.addTask { while await self.wake(after: self.routine.schedule.interval) {} }
            if environment.hasTimers { wake() }
            for await _ in changes.stream {
                if let pause = await queryIfNeeded() {
                    group.addTask { await self.wake(after: pause) }
                }
                while let (item, stop) = startNext() {
                    group.addTask {
                        guard let pause = await self.work(on: item, until: stop) else { return }
                        await self.wake(after: pause)
                    }
                }
                notifyWatchersIfIdle()
            }
        }
    }

    func wake() {
        state.withLock { state in
            state.needsQuery = true
            state.queue.startRound()
        }
        changes.continuation.yield()
    }

    func resumePausedWork() {
        state.withLock { $0.queue.resumePostponed() }
        wake()
    }

    func interrupt<Value>(_ item: Work.Item, then change: () async throws -> Value) async throws
        -> Value
    {
        state.withLock { state in
            state.queue.hold(item)
            state.stops[item]?.finish()
        }
        defer {
            state.withLock { $0.queue.release(item) }
            wake()
        }
        return try await turns.run(item, change)
    }

    func runDueItems() async -> Set<AnyHashable> {
        let idle: (stream: Signal, continuation: Signal.Continuation) = Signal.makeStream()
        state.withLock { state in
            state.watchers.append(idle.continuation)
            state.watched = []
            state.needsQuery = true
            state.queue.startRound()
        }
        changes.continuation.yield()
        for await _ in idle.stream {}
        return Set(state.withLock { $0.watched }.map { AnyHashable($0) })
    }

    /// - Returns: false if it was cancelled, or the scheduler has no timers.
    @discardableResult
    private func wake(after pause: Duration) async -> Bool {
        // The clock has only milliseconds, by which the pause must be over too.
        guard environment.hasTimers, (try? await Task.sleep(for: pause + .milliseconds(2))) != nil
        else { return false }
        wake()
        return true
    }

    /// - Returns: the pause after a failure.
    private func queryIfNeeded() async -> Duration? {
        let isNeeded: Bool = state.withLock { state in
            defer { state.needsQuery = false }
            return state.needsQuery && state.queryBackoff?.isOver(at: clock.milliseconds) != false
        }
        guard isNeeded else { return nil }
        do {
            try await query()
            return nil
        } catch {
            guard !Task.isCancelled else { return nil }
            let backoff: Backoff = Backoff(
                after: state.withLock { $0.queryBackoff }, within: Scheduler.queryPauses,
                at: clock.milliseconds)
            state.withLock { $0.queryBackoff = backoff }
            report.failed(error, backoff)
            return backoff.pause
        }
    }

    private func query() async throws {
        let due: [Work.Item] = try await withTimeLimit(
            Scheduler.queryTimeLimit, else: "the query for due work took too long"
        ) { try await self.routine.due(at: self.clock.now) }
        // Catching up asks other nodes, so it is done only when there is work.
        let now: UInt64 = clock.milliseconds
        let startable: [Work.Item] = state.withLock { $0.queue.startable(among: due, at: now) }
        if routine.schedule.waitsForNode, !startable.isEmpty {
            try await environment.waitForNode()
        }
        state.withLock { state in
            state.queryBackoff = nil
            state.queue.update(due: due, ready: startable, at: clock.milliseconds)
            if !state.watchers.isEmpty { state.watched.formUnion(due) }
        }
        if due.isEmpty { report.succeeded(at: clock.now) }
    }

    private func startNext() -> (Work.Item, Signal)? {
        state.withLock { state in
            guard let item = state.queue.startNext() else { return nil }
            let stop: (stream: Signal, continuation: Signal.Continuation) = Signal.makeStream()
            state.stops[item] = stop.continuation
            return (item, stop.stream)
        }
    }

    /// - Returns: the pause after a failure.
    private func work(on item: Work.Item, until stop: Signal) async -> Duration? {
        defer { end(item) }
        return await withTaskGroup(of: Ending.self) { group in
            group.addTask { await self.run(item) }
            group.addTask {
                for await _ in stop {}
                return .interrupted
            }
            group.addTask {
                try? await ContinuousClock().sleepInSteps(for: self.routine.schedule.timeLimit)
                return .timedOut
            }
            let ending: Ending? = await group.next()
            group.cancelAll()
            guard let ending, !Task.isCancelled else { return nil }
            return note(ending, of: item)
        }
    }

    private func run(_ item: Work.Item) async -> Ending {
        do {
            try await turns.run(item) { try await routine.run(item, at: clock.now) }
            return .done
        } catch {
            return .failed(error)
        }
    }

    private func note(_ ending: Ending, of item: Work.Item) -> Duration? {
        switch ending {
        case .interrupted: return nil
        case .done:
            state.withLock { $0.queue.forgetFailures(of: item) }
            report.succeeded(at: clock.now)
            return nil
        case .timedOut:
            state.withLock { $0.queue.markOverdue(item) }
            changes.continuation.yield()
            return note(.failed(TimedOut()), of: item)
        case .failed(is KeyIsPaused):
            let time: UInt64 = clock.milliseconds + Scheduler.pausedKeyMilliseconds
            state.withLock { $0.queue.postpone(item, until: time) }
            return nil
        case .failed(let error):
            let backoff: Backoff = state.withLock { $0.queue.fail(item, at: clock.milliseconds) }
            report.failed(error, backoff)
            return backoff.pause
        }
    }

    private func end(_ item: Work.Item) {
        state.withLock { state in
            state.queue.end(item)
            state.stops[item] = nil
            // Its end may have made other items due.
            if !state.queue.hasWaiting { state.needsQuery = true }
        }
        changes.continuation.yield()
    }

    private func notifyWatchersIfIdle() {
        state.withLock { state in
            guard state.queue.isIdle, !state.needsQuery else { return }
            for watcher in state.watchers { watcher.finish() }
            state.watchers = []
        }
    }
}
