import Synchronization

/// Reads what comes in parts to its end, and gives up where nothing comes for too long.
///
/// Only the time counts in which a part is waited for, not that in which one is used: a person who
/// reads a long list page by page may take a break.
package enum IdleLimit {
    /// Nothing came for too long.
    package struct Stopped: Error {}

    /// - Parameters:
    ///   - limit: how long each part, and the end, may let wait for it.
    ///   - result: what `take` makes more of with each part.
    /// - Throws: ``Stopped``, and what the parts and `take` throw.
    package static func read<Parts: AsyncSequence & Sendable, Result: Sendable>(
        _ parts: Parts, waitingAtMost limit: Duration, into result: Result,
        watchedBy watch: Watch = Watch(),
        _ take: @escaping @Sendable (inout Result, Parts.Element) throws -> Void
    ) async throws -> Result {
        try await withThrowingTaskGroup(of: Result?.self) { group in
            group.addTask {
                watch.begin()
                var result = result
                for try await part in parts {
                    watch.rest()
                    try take(&result, part)
                    watch.begin()
                }
                return result
            }
            group.addTask {
                try await watch.end(after: limit)
                return nil
            }
            defer { group.cancelAll() }
            guard let result = try await group.next() ?? nil else { throw Stopped() }
            return result
        }
    }

    /// Since when a part is waited for.
    package final class Watch: Sendable {
        /// Nil while nothing is waited for.
        private let since = Mutex<ContinuousClock.Instant?>(nil)

        package init() {}

        package func rest() { since.withLock { $0 = nil } }
        package func begin() { since.withLock { $0 = .now } }
        package var isWaiting: Bool { since.withLock { $0 != nil } }

        /// Returns when something was waited for as long as the limit says.
        func end(after limit: Duration) async throws {
            while true {
                let since = since.withLock { $0 }
                let now = ContinuousClock.now
                if let since, since + limit <= now { return }
                try await Task.sleep(until: (since ?? now) + limit, clock: .continuous)
            }
        }
    }
}
