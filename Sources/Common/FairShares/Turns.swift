import Synchronization

/// Shares the processors between consumers, by a ``FairQueue`` of their requests.
package final class Turns: Sendable {
    private struct State {
        var queue: FairQueue
        var lastTicket: UInt64 = 0
        var signals: [UInt64: AsyncStream<Void>.Continuation] = [:]
    }

    private let state: Mutex<State>

    /// - Parameter width: the number of requests that are worked on at a time.
    package init(width: Int) { state = Mutex(State(queue: FairQueue(width: width))) }

    /// Returns when the request may start, or is cancelled.
    fileprivate func take(for consumer: Consumer) async -> UInt64 {
        var started: AsyncStream<Void>?
        let ticket: UInt64 = state.withLock { state in
            state.lastTicket += 1
            if !state.queue.add(state.lastTicket, of: consumer, at: .now) {
                started = AsyncStream { state.signals[state.lastTicket] = $0 }
            }
            return state.lastTicket
        }
        guard let started else { return ticket }
        await withDiscardingTaskGroup { group in
            // Nothing else announces that a slow request has stopped counting.
            group.addTask {
                while (try? await Task.sleep(for: FairQueue.patience / 2)) != nil {
                    self.startWaiting()
                }
            }
            for await _ in started {}
            group.cancelAll()
        }
        return ticket
    }

    fileprivate func giveBack(_ ticket: UInt64, of consumer: Consumer) {
        state.withLock { state in
            state.queue.remove(ticket, of: consumer)
            state.signals[ticket] = nil
        }
        startWaiting()
    }

    private func startWaiting() {
        let signals: [AsyncStream<Void>.Continuation] = state.withLock { state in
            var signals: [AsyncStream<Void>.Continuation] = []
            while let ticket = state.queue.next(at: .now) {
                if let signal = state.signals.removeValue(forKey: ticket) { signals.append(signal) }
            }
            return signals
        }
        for signal in signals { signal.finish() }
    }
}

/// One request's claim on the processors.
package final class Turn: Sendable {
    @TaskLocal package static var current: Turn?

    private let turns: Turns
    private let consumer: Consumer
    private let ticket: Mutex<UInt64?> = Mutex(nil)

    package init(_ turns: Turns, for consumer: Consumer) {
        self.turns = turns
        self.consumer = consumer
    }

    deinit { pause() }

    /// Waits until the request may work.
    package func resume() async {
        guard ticket.withLock({ $0 == nil }) else { return }
        let new: UInt64 = await turns.take(for: consumer)
        // Another task of the same request may have been faster.
        let old: UInt64? = ticket.withLock { exchange(&$0, with: new) }
        if let old { turns.giveBack(old, of: consumer) }
    }

    package func pause() {
        if let old = ticket.withLock({ $0.take() }) { turns.giveBack(old, of: consumer) }
    }

    /// Lets other requests work while the current one only waits, such as for a block.
    package static nonisolated(nonsending) func waiting<Value>(
        _ wait: nonisolated(nonsending) () async throws -> Value
    ) async rethrows -> Value {
        guard let turn = current else { return try await wait() }
        turn.pause()
        let value: Value = try await wait()
        await turn.resume()
        return value
    }
}
