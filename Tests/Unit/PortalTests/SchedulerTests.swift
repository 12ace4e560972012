import Client
import Logging
import Primitives
import Synchronization
import Testing

@testable import PortalCore

/// A routine whose items stay due until one of their runs succeeds.
private final class Tasks: Routine {
    struct Failure: Error {}

    let schedule: Schedule
    let open: Mutex<[String]>
    let runs = Mutex<[String]>([])
    let failingQueries = Atomic(0)
    private let work: @Sendable (String) async throws -> Void

    init(
        _ items: [String], atOnce: Int = 1, timeLimit: Duration = .seconds(3_600),
        waitsForNode: Bool = true,
        work: @escaping @Sendable (String) async throws -> Void = { _ in }
    ) {
        schedule = Schedule(
            "test", every: .seconds(1), atOnce: atOnce, timeLimit: timeLimit,
            pauses: Duration.seconds(100)...Duration.seconds(400), waitsForNode: waitsForNode)
        open = Mutex(items)
        self.work = work
    }

    func due(at now: Timestamp) throws -> [String] {
        guard failingQueries.subtract(1, ordering: .relaxed).newValue < 0 else { throw Failure() }
        return open.withLock { $0 }
    }

    func run(_ item: String, at now: Timestamp) async throws {
        runs.withLock { $0.append(item) }
        try await work(item)
        open.withLock { $0.removeAll { $0 == item } }
    }

    func takeRuns() -> [String] {
        runs.withLock { runs in
            defer { runs = [] }
            return runs
        }
    }
}

/// An event that one task waits for.
private struct Event {
    private let channel = AsyncStream.makeStream(of: Void.self)

    func signal() { channel.continuation.finish() }

    /// Also returns when the task is cancelled.
    func wait() async { for await _ in channel.stream {} }
}

@Suite("The scheduler", .timeLimit(.minutes(10)))
final class SchedulerTests: Sendable {
    private let seconds = Atomic<UInt64>(1_000)

    private func running(
        _ routines: any Routine..., hasTimers: Bool = false,
        waitForNode: @escaping @Sendable () async throws -> Void = {},
        _ body: (Scheduler) async throws -> Void
    ) async throws {
        var logger = Logger(label: "test")
        logger.logLevel = .critical
        let scheduler = Scheduler(
            clock: WallClock { self.seconds.load(ordering: .relaxed) * 1_000 }, logger: logger,
            hasTimers: hasTimers, waitForNode: waitForNode)
        for routine in routines { scheduler.add(routine) }
        try await withThrowingTaskGroup(of: Void.self) { group in
            group.addTask { await scheduler.run() }
            defer { group.cancelAll() }
            try await body(scheduler)
        }
    }

    @Test func `due items run once, in their order`() async throws {
        let tasks = Tasks(["a", "b", "c"])
        try await running(tasks) { scheduler in
            try await scheduler.runUntilIdle()
            try await scheduler.runUntilIdle()
        }
        #expect(tasks.takeRuns() == ["a", "b", "c"])
    }

    @Test func `a failing item delays no other, and its pause doubles up to a limit`() async throws
    {
        let tasks = Tasks(["bad", "good"]) { if $0 == "bad" { throw Tasks.Failure() } }
        try await running(tasks) { scheduler in
            try await scheduler.runUntilIdle()
            #expect(tasks.takeRuns() == ["bad", "good"])
            for pause: UInt64 in [100, 200, 400, 400] {
                seconds.add(pause - 1, ordering: .relaxed)
                tasks.open.withLock { $0.append("new") }
                try await scheduler.runUntilIdle()
                #expect(tasks.takeRuns() == ["new"])
                seconds.add(1, ordering: .relaxed)
                try await scheduler.runUntilIdle()
                #expect(tasks.takeRuns() == ["bad"])
            }
        }
    }

    @Test func `a clock that is set back ends a pause`() async throws {
        let tasks = Tasks(["bad"]) { _ in throw Tasks.Failure() }
        try await running(tasks) { scheduler in
            try await scheduler.runUntilIdle()
            seconds.store(10, ordering: .relaxed)
            try await scheduler.runUntilIdle()
        }
        #expect(tasks.takeRuns() == ["bad", "bad"])
    }

    @Test func `an item that hangs and ignores its cancellation gives up its place`() async throws {
        let otherRan = Event()
        let hanging = Mutex<CheckedContinuation<Void, Never>?>(nil)
        let isHanging = Event()
        let tasks = Tasks(["hangs", "other"], timeLimit: .milliseconds(1)) { item in
            guard item == "hangs" else { return otherRan.signal() }
            await withCheckedContinuation { continuation in
                hanging.withLock { $0 = continuation }
                isHanging.signal()
            }
            throw Tasks.Failure()
        }
        try await running(tasks) { scheduler in
            scheduler.wake(Tasks.self)
            await isHanging.wait()
            await otherRan.wait()
            hanging.withLock { $0?.resume() }
            try await scheduler.runUntilIdle()
        }
        #expect(tasks.takeRuns().count { $0 == "hangs" } == 1)
    }

    @Test func `a running item is not started again, and the others keep to the limit`()
        async throws
    {
        let release = Event()
        let othersDone = Event()
        let concurrent = Mutex((now: 0, most: 0))
        let tasks = Tasks(["slow"] + (1...20).map(String.init), atOnce: 3) { item in
            concurrent.withLock { counts in
                counts.now += 1
                counts.most = max(counts.most, counts.now)
            }
            if item == "slow" { await release.wait() } else { await Task.yield() }
            concurrent.withLock { $0.now -= 1 }
            if item == "last" { othersDone.signal() }
        }
        try await running(tasks) { scheduler in
            scheduler.wake(Tasks.self)
            tasks.open.withLock { $0.append("last") }
            scheduler.wake(Tasks.self)
            await othersDone.wait()
            release.signal()
            try await scheduler.runUntilIdle()
        }
        #expect(tasks.takeRuns().count { $0 == "slow" } == 1)
        #expect(concurrent.withLock { $0.most } <= 3)
    }

    @Test func `a user's change interrupts an item, which then runs again without a pause`()
        async throws
    {
        let started = Event()
        let log = Mutex<[String]>([])
        let tasks = Tasks(["source"]) { _ in
            guard log.withLock({ $0.isEmpty }) else { return log.withLock { $0.append("done") } }
            started.signal()
            await Event().wait()
            log.withLock { $0.append("cancelled") }
            throw CancellationError()
        }
        try await running(tasks) { scheduler in
            scheduler.wake(Tasks.self)
            await started.wait()
            try await scheduler.interrupt("source", of: Tasks.self) {
                try await scheduler.runUntilIdle()
                log.withLock { $0.append("changed") }
            }
            try await scheduler.runUntilIdle()
        }
        #expect(log.withLock { $0 } == ["cancelled", "changed", "done"])
    }

    @Test func `only routines that opt out run before the node has caught up`() async throws {
        let asked = Event()
        let caughtUp = Event()
        let mailed = Event()
        let signing = Tasks(["order"])
        let mail = Tasks(["mail"], waitsForNode: false) { _ in mailed.signal() }
        let waitForNode: @Sendable () async -> Void = {
            asked.signal()
            await caughtUp.wait()
        }
        try await running(signing, mail, hasTimers: true, waitForNode: waitForNode) { scheduler in
            await asked.wait()
            await mailed.wait()
            #expect(signing.takeRuns() == [])
            caughtUp.signal()
            try await scheduler.runUntilIdle()
        }
        #expect(signing.takeRuns() == ["order"])
    }

    @Test func `a failed query for due items is repeated after a pause`() async throws {
        let tasks = Tasks(["a"])
        tasks.failingQueries.store(1, ordering: .relaxed)
        try await running(tasks) { scheduler in
            try await scheduler.runUntilIdle()
            #expect(tasks.takeRuns() == [])
            seconds.add(1, ordering: .relaxed)
            try await scheduler.runUntilIdle()
        }
        #expect(tasks.takeRuns() == ["a"])
    }

    @Test func `a long list is worked to its end although its first items stay due`() {
        var queue = RoutineQueue<Int>(Schedule("test", every: .seconds(1)))
        var started: [Int] = []
        for _ in 0..<5 {
            queue.startRound()
            queue.update(due: [1, 2, 3], ready: [1, 2, 3], at: 0)
            guard let item = queue.startNext() else { break }
            started.append(item)
            queue.end(item)
        }
        #expect(started == [1, 2, 3, 1, 2])
    }
}
