import Synchronization

/// Counts the requests that a task and its children send to nodes.
package final class RequestCounter: Sendable {
    @TaskLocal package static var current: RequestCounter?

    private let requests = Atomic(0)

    package init() {}

    package var count: Int { requests.load(ordering: .relaxed) }

    package func add(_ count: Int) { requests.add(count, ordering: .relaxed) }
}
