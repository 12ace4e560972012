import Client

/// Cancels `body` after the limit, and fails with the message.
package func withTimeLimit<Value: Sendable>(
    _ limit: Duration, else message: String, _ body: @escaping @Sendable () async throws -> Value
) async throws -> Value {
    try await withThrowingTaskGroup(of: Value.self) { group in
        defer { group.cancelAll() }
        group.addTask { try await body() }
        group.addTask {
            try await ContinuousClock().sleepInSteps(for: limit)
            throw ClientFailure.failed(message)
        }
        guard let first = try await group.next() else { throw CancellationError() }
        return first
    }
}
