package import Client
import FairShares
import Localization
package import Primitives
import ServiceLifecycle
import Synchronization

/// Lets any request continue in the background once its sender has waited long enough.
///
/// Nothing is stored here. If a restart interrupts the work, the ``Outbox`` finishes it or makes
/// sending it again safe.
package final class LongRequests: Service {
    /// The state of a request when its sender stops waiting.
    package enum Outcome<Value: Sendable>: Sendable {
        case finished(Value)
        case continuing(LongRequest)
    }

    private typealias Work = @Sendable () async -> Void

    /// A larger body counts against its sender's share, which ends with the response.
    package static let bodyLimit: Int = 16_000_000
    /// For each account. The oldest results make room; beyond that, senders wait for the end.
    static let accountLimit: Int = 16

    private let clock: WallClock
    /// The oldest first.
    private let requests: Mutex<[LongRequest]> = Mutex([])
    private let queue: (stream: AsyncStream<Work>, continuation: AsyncStream<Work>.Continuation) =
        AsyncStream.makeStream()

    package init(_ clock: WallClock) { self.clock = clock }

    /// Runs the requests' work until the node stops.
    package func run() async {
        await cancelWhenGracefulShutdown {
            await withDiscardingTaskGroup { group in
                for await work in self.queue.stream { group.addTask(operation: work) }
                group.cancelAll()
            }
        }
    }

    /// Lets running work end, and then interrupts the rest with a failure that says so.
    func stop(within limit: Duration) async {
        let deadline: ContinuousClock.Instant = .now + limit
        while let request = running.first, .now < deadline, !Task.isCancelled {
            await request.wait(atMost: deadline - .now)
        }
        let reason: Phrase = Phrase(
            "The portal is stopping and has interrupted your request. A part of it may be done.")
        for request in running {
            request.finish(.failure(ClientFailure.failed(reason)), at: clock.now)
        }
        queue.continuation.finish()
    }

    private var running: [LongRequest] { requests.withLock { $0.filter { $0.ended == nil } } }

    func hasResult(ofLast seconds: UInt64) -> Bool {
        let ends: [Timestamp] = requests.withLock { $0.compactMap(\.ended) }
        return ends.contains { $0.rawValue + seconds >= clock.seconds }
    }

    /// - Parameter limit: zero never returns the result directly.
    package func perform<Value: Sendable>(
        for sender: LongRequest.Sender, waiting limit: Duration,
        _ work: @escaping @Sendable () async throws -> Value
    ) async throws -> Outcome<Value> {
        let request: LongRequest = LongRequest(of: sender)
        guard admit(request) else { return .finished(try await work()) }
        let inherited: TaskValues = TaskValues(progress: request.progress)
        let queued = queue.continuation.yield { [clock] in
            do {
                request.finish(.success(try await inherited.apply(to: work)), at: clock.now)
            } catch {
                request.finish(.failure(error), at: clock.now)
            }
        }
        if case .terminated = queued {
            forget(request)
            return .finished(try await work())
        }
        await request.wait(atMost: limit)
        guard limit > .zero, request.ended != nil else { return .continuing(request) }
        forget(request)
        guard let value: Value = try request.result() else { throw CancellationError() }
        return .finished(value)
    }

    /// For a sender that repeats its request until it gets the result. The work is done once.
    ///
    /// - Returns: nil while the work continues.
    package func poll<Value: Sendable>(
        for sender: LongRequest.Sender, waiting limit: Duration,
        _ work: @escaping @Sendable () async throws -> Value
    ) async throws -> Value? {
        forgetExpired()
        guard let earlier = requests.withLock({ $0.first { $0.sender == sender } }) else {
            return switch try await perform(for: sender, waiting: limit, work) {
            case .finished(let value): value
            case .continuing: nil
            }
        }
        await Turn.waiting { await earlier.wait(atMost: limit) }
        guard earlier.ended != nil else { return nil }
        forget(earlier)
        return try earlier.result()
    }

    package func find(_ id: String, of sender: LongRequest.Sender) -> LongRequest? {
        forgetExpired()
        return requests.withLock { $0.first { $0.id == id && $0.sender == sender } }
    }

    package func forget(_ request: LongRequest) {
        requests.withLock { $0.removeAll { $0 === request } }
    }

    /// The results may show data that has been erased since.
    package func forgetResults(of account: AccountID) {
        requests.withLock { $0.removeAll { $0.sender.account == account && $0.ended != nil } }
    }

    package func forgetExpired() {
        let now: UInt64 = clock.seconds
        requests.withLock { requests in
            requests.removeAll { request in
                guard let ended = request.ended else { return false }
                return ended.rawValue + request.sender.keptSeconds <= now
            }
        }
    }

    private func admit(_ request: LongRequest) -> Bool {
        requests.withLock { requests in
            let own: [LongRequest] = requests.filter { $0.sender.own == request.sender.own }
            if own.count >= Self.accountLimit {
                guard let oldest = own.first(where: { $0.ended != nil }) else { return false }
                requests.removeAll { $0 === oldest }
            }
            requests.append(request)
            return true
        }
    }
}

/// The task-local values of a request, which a task of the service does not inherit.
private struct TaskValues: Sendable {
    let progress: WorkProgress
    let language: LanguageChoice = .current
    let consumer: Consumer? = .current
    let turn: Turn? = .current
    let counter: RequestCounter? = .current

    func apply<Value>(to work: () async throws -> Value) async throws -> Value {
        try await language.apply {
            try await Consumer.$current.withValue(consumer) {
                try await Turn.$current.withValue(turn) {
                    try await RequestCounter.$current.withValue(counter) {
                        try await WorkProgress.$current.withValue(progress, operation: work)
                    }
                }
            }
        }
    }
}
