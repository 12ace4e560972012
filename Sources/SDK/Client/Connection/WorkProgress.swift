import Synchronization

/// The progress of the current stage of a long piece of work, for the user who waits for it.
package final class WorkProgress: Sendable {
    /// A loop over batches of devices, requests or transactions.
    package struct Stage: Equatable, Sendable {
        package let done: Int
        package let total: Int
    }

    @TaskLocal package static var current: WorkProgress?

    private let latest: Mutex<Stage?> = Mutex(nil)

    package init() {}

    /// Nil while the work is in no loop of a known length.
    package var stage: Stage? { latest.withLock { $0 } }

    /// Runs a loop as one stage. Loops inside it are not reported.
    package static func forEach<Item>(_ items: [Item], _ body: (Item) async throws -> Void)
        async throws
    {
        let progress: WorkProgress? = current
        for (index, item) in items.enumerated() {
            progress?.report(index, of: items.count)
            try await $current.withValue(items.count > 1 ? nil : progress) { try await body(item) }
        }
        progress?.report(items.count, of: items.count)
    }

    func report(_ done: Int, of total: Int) {
        guard total > 1 else { return }
        latest.withLock { $0 = done < total ? Stage(done: done, total: total) : nil }
    }
}
