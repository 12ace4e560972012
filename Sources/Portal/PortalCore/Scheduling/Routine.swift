package import Primitives

/// Background work of the portal. It names the items that are due and processes one; the
/// ``Scheduler`` decides when, and handles failures.
package protocol Routine: Sendable {
    associatedtype Item: Hashable & Sendable

    var schedule: Schedule { get }

    /// The most urgent item first.
    func due(at now: Timestamp) async throws -> [Item]

    /// The item may no longer be due. A run can be cancelled or killed anywhere, and is then
    /// repeated.
    func run(_ item: Item, at now: Timestamp) async throws
}

/// A routine without separate items, which runs once in each interval.
package protocol Chore: Routine where Item == WholeChore {
    func run(at now: Timestamp) async throws
}

/// The only item of a ``Chore``.
package struct WholeChore: Hashable, Sendable {}

extension Chore {
    package func due(at now: Timestamp) -> [WholeChore] { [WholeChore()] }

    package func run(_ item: WholeChore, at now: Timestamp) async throws { try await run(at: now) }
}
