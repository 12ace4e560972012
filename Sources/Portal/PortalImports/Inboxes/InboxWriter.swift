import FairShares
import GRDB
package import PortalCore
import Primitives
import Synchronization

/// Lets the writes of all inboxes share commits, and leaves the database to pages half of the time.
package final class InboxWriter: Sendable {
    private final class Change: Sendable {
        let work: @Sendable (Database) throws -> Int
        let result: Mutex<Result<Int, any Error>?> = Mutex(nil)

        init(_ work: @escaping @Sendable (Database) throws -> Int) { self.work = work }
    }

    /// Larger requests are split into changes of so many rows.
    package static let rowsAtOnce: Int = 500
    /// A transaction takes no further change after this time.
    private static let slice: Duration = .milliseconds(50)

    private let store: PortalStore
    private let turn: AsyncLock = AsyncLock()
    /// One for each request that ``InboxRoutes`` has admitted.
    private let waiting: Mutex<[Change]> = Mutex([])
    private let nextStart: Mutex<ContinuousClock.Instant> = Mutex(.now)

    package init(_ store: PortalStore) { self.store = store }

    /// Returns the work's result once it is durable.
    func write(_ work: @escaping @Sendable (Database) throws -> Int) async throws -> Int {
        let change: Change = Change(work)
        waiting.withLock { $0.append(change) }
        defer { waiting.withLock { $0.removeAll { $0 === change } } }
        return try await Turn.waiting {
            try await turn.run {
                while true {
                    if let result = change.result.withLock({ $0 }) { return try result.get() }
                    try await Task.sleep(until: nextStart.withLock { $0 })
                    try await commit()
                }
            }
        }
    }

    /// If the transaction fails, its changes stay queued and their own requests try again.
    private func commit() async throws {
        let start: ContinuousClock.Instant = .now
        let results: [(Change, Result<Int, any Error>)] = try await store.queue.write { db in
            var results: [(Change, Result<Int, any Error>)] = []
            let end: ContinuousClock.Instant = .now + Self.slice
            for change in self.waiting.withLock({ $0 }) where results.isEmpty || .now < end {
                do {
                    try db.inSavepoint {
                        results.append((change, .success(try change.work(db))))
                        return .commit
                    }
                } catch let error as DatabaseError where error.resultCode == .SQLITE_CONSTRAINT {
                    // Its inbox was deleted meanwhile.
                    results.append((change, .failure(error)))
                }
            }
            return results
        }
        for (change, result) in results { change.result.withLock { $0 = result } }
        waiting.withLock { $0.removeAll { $0.result.withLock { $0 != nil } } }
        nextStart.withLock { $0 = .now + min(.now - start, Self.slice * 2) }
    }
}
