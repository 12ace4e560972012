package import Hummingbird

/// Limits the time for which a reader waits without a response.
package protocol PageWaiting: Sendable {
    /// - Returns: nil while the work continues. The same request gets its result later.
    func result<Value: Sendable>(
        of request: Request, _ work: @escaping @Sendable () async throws -> Value
    ) async throws -> Value?
}
