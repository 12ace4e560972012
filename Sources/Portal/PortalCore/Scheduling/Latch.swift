import Synchronization

/// An event that happens once, and that tasks can wait for.
package final class Latch: Sendable {
    private struct State {
        var isOpen: Bool = false
        var lastWaiter: Int = 0
        var waiters: [Int: AsyncStream<Void>.Continuation] = [:]
    }

    private let state: Mutex<State> = Mutex(State())

    package init() {}

    package func open() {
        let waiters: [AsyncStream<Void>.Continuation] = state.withLock { state in
            state.isOpen = true
            return Array(state.waiters.values)
        }
        for waiter in waiters { waiter.finish() }
    }

    /// Returns when the latch is open, the time is over, or the task is cancelled.
    package func wait(atMost limit: Duration) async {
        let (opening, waiter) = AsyncStream.makeStream(of: Void.self)
        let number: Int? = state.withLock { state in
            guard !state.isOpen else { return nil }
            state.lastWaiter += 1
            state.waiters[state.lastWaiter] = waiter
            return state.lastWaiter
        }
        guard let number else { return }
        await withDiscardingTaskGroup { group in
            group.addTask {
                try? await ContinuousClock().sleepInSteps(for: limit)
                waiter.finish()
            }
            for await _ in opening {}
            group.cancelAll()
        }
        state.withLock { $0.waiters[number] = nil }
    }
}
