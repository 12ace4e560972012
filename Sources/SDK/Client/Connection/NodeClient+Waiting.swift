import Localization
import Primitives
import Synchronization

extension NodeClient {
    /// How long a node is waited for that says that it can answer later, in seconds.
    static let waitSeconds: UInt64 = 60

    /// Seconds until a node that said that it can answer later is asked again.
    static func pause(after answer: Answer) -> UInt64 { min(max(answer.retryAfter ?? 1, 1), 5) }

    /// Requests a resource, and retries for up to a minute while the node is unavailable.
    ///
    /// - Parameter expected: statuses besides 200 that the caller knows what to do with.
    /// - Throws: ``ClientFailure`` for any other one.
    package func awaited<Value>(
        _ resource: Resource<Value>, expecting expected: Set<UInt> = []
    ) async throws -> Answer {
        let path = resource.path
        var waited: UInt64 = 0
        while true {
            let answer = try await send(.get, publicURL + path)
            if answer.status == 200 || expected.contains(answer.status) { return answer }
            let pause = NodeClient.pause(after: answer)
            guard answer.status == 503, waited + pause <= NodeClient.waitSeconds
            else { throw failure(answer, path) }
            tell(waited, "\(failure(answer, path)); asking again")
            waited += pause
            try await Task.sleep(for: .seconds(pause))
        }
    }
}

extension NodeClient {
    /// What became of a transaction.
    enum TransactionEnd {
        case final, refused
        /// The node has not heard of it, or has forgotten it.
        case unknown
    }

    /// What became of a transaction; one that is not final yet is waited for.
    ///
    /// - Throws: ``ClientFailure`` where it is not final within a minute.
    func end(of transaction: Digest) async throws -> TransactionEnd {
        try await sayingWhatFor { try await awaitEnd(of: transaction) }
    }

    private func awaitEnd(of transaction: Digest) async throws -> TransactionEnd {
        for _ in 0..<(10 * NodeClient.waitSeconds) {
            switch try await find(.transaction(transaction)) {
            case .pending: try await Task.sleep(for: .milliseconds(100))
            case .refused: return .refused
            case .final: return .final
            case nil: return .unknown
            }
        }
        throw ClientFailure.failed(
            Phrase("An earlier transaction is not final yet: {id}.", ["id": transaction.hex]))
    }
}

/// Progress messages during a long wait.
extension NodeClient {
    /// The time of the last message, so that concurrent requests report only once.
    private static let toldAt = Mutex<ContinuousClock.Instant?>(nil)
    /// Shorter waits are not reported.
    private static let silentSeconds: UInt64 = 5

    /// Waits for a transaction to become final, and after some seconds says what the node waits
    /// for.
    func sayingWhatFor<Value: Sendable>(
        _ body: @Sendable () async throws -> Value
    ) async throws -> Value {
        async let _ = sayWhatFor()
        return try await body()
    }

    /// Ends when it has been said, or nobody waits any more.
    private func sayWhatFor() async {
        // A node knows after five seconds that it is stalled; one that is busy is given more time.
        for seconds in stride(from: UInt64(6), through: 18, by: 3) {
            let pause: UInt64 = seconds == 6 ? 6 : 3
            guard (try? await Task.sleep(for: .seconds(pause))) != nil else { return }
            let reason = try? await operationReport()?.stalledBecause
            guard !Task.isCancelled else { return }
            if let reason {
                return tell(
                    seconds,
                    "not final yet, since no blocks are being finalized: \(reason); waiting")
            }
        }
        tell(18, "not final yet; waiting")
    }

    /// - Parameter seconds: for how long it has been waited.
    func tell(_ seconds: UInt64, _ text: String) {
        guard seconds >= NodeClient.silentSeconds else { return }
        let now = ContinuousClock.now
        let isNews = NodeClient.toldAt.withLock { last in
            guard last.map({ now - $0 > .seconds(30) }) ?? true else { return false }
            last = now
            return true
        }
        if isNews { note("drec: \(text)") }
    }
}
