import NIOCore
package import NIOPosix

/// The thread that a node's connections share with whoever decides about what comes on them.
///
/// From the socket to a vote's answer a message is handed on several times. On a pool of threads
/// each of these steps may wake another core, which costs more than the step. What takes long
/// belongs elsewhere: ``onAnyCore(_:)``.
package final class PeeringThread: TaskExecutor {
    /// Messages up to here are handled on it.
    package static let shortBytes = 8_192

    package let group = MultiThreadedEventLoopGroup(numberOfThreads: 1)
    private let loop: any EventLoop
    let writer: LinkWriter

    package init() {
        loop = group.any()
        writer = LinkWriter(loop)
    }

    deinit { group.shutdownGracefully { _ in } }

    package func enqueue(_ job: consuming ExecutorJob) {
        let job = UnownedJob(job)
        loop.execute { job.runSynchronously(on: self.asUnownedTaskExecutor()) }
    }

    /// Calls something here after a time. Waking a sleeping task takes two other threads.
    package func after(milliseconds: Int64, _ body: @escaping @Sendable () -> Void) {
        loop.scheduleTask(in: .milliseconds(milliseconds), body)
    }

    /// Runs a task and its children here; nothing in them may wait for another thread to run.
    package func run<Result: Sendable>(
        _ body: @Sendable () async throws -> Result
    ) async throws -> Result {
        try await withTaskExecutorPreference(self, operation: body)
    }
}

/// Runs what would hold up the thread of the task that calls it.
package func onAnyCore<Result: Sendable>(_ body: @Sendable () async -> Result) async -> Result {
    await withTaskExecutorPreference(globalConcurrentExecutor, operation: body)
}
