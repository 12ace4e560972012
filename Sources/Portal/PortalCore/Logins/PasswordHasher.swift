import NIOPosix
import Synchronization

/// Derives keys from passwords, two at a time on dedicated threads.
package final class PasswordHasher: Sendable {
    /// Maximum queue length; further logins must retry.
    private static let waitingLimit = 32

    private let pool = NIOThreadPool(numberOfThreads: 2)
    private let waiting = Atomic<Int>(0)

    init() { pool.start() }

    /// Nil if the queue is full.
    func key(of password: String, _ cost: PasswordCost) async throws -> [UInt8]? {
        let count = waiting.add(1, ordering: .relaxed).newValue
        defer { waiting.subtract(1, ordering: .relaxed) }
        guard count <= PasswordHasher.waitingLimit else { return nil }
        return try await pool.runIfActive { cost.key(of: password) }
    }

    package func stop() async throws { try await pool.shutdownGracefully() }
}
