import ServiceLifecycle

/// Delays a node's stop until the portal's long requests have ended and shown their results.
///
/// Services stop in the reverse of their order: this one belongs after the notice that the node is
/// stopping, which cuts short the waits for transactions.
package struct GracePeriod: Service {
    /// Half of the time that a node has for stopping.
    private static let work: Duration = .seconds(10)
    /// A progress page refreshes every second.
    private static let collectionSeconds: UInt64 = 2

    private let requests: LongRequests

    package init(for requests: LongRequests) { self.requests = requests }

    package func run() async {
        // Cancelling means stopping too.
        try? await gracefulShutdown()
        await requests.stop(within: Self.work)
        guard requests.hasResult(ofLast: Self.collectionSeconds) else { return }
        try? await Task.sleep(for: .seconds(Self.collectionSeconds))
    }
}
