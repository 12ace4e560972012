package import Client
package import FairShares
package import Ledger
package import Primitives
import Synchronization

/// The work of a request, which can continue after the response.
package final class LongRequest: Sendable {
    /// The sender of a request. Only a sender with the same access gets its result.
    package enum Sender: Equatable, Sendable {
        case user(key: PublicKey, own: AccountID, actingFor: AccountID, roles: KeyRoles)
        /// The reader of a public page. `page` has everything that its content depends on.
        case reader(Consumer?, page: [String])

        /// The account against whose limit the request counts. All readers share one limit.
        var own: AccountID? {
            if case .user(_, let own, _, _) = self { own } else { nil }
        }

        var account: AccountID? {
            if case .user(_, _, let account, _) = self { account } else { nil }
        }

        /// A reader's next visit cannot be told from a refresh, and must not get an old page.
        var keptSeconds: UInt64 { own == nil ? 10 : 600 }
    }

    private struct End {
        let result: Result<any Sendable, any Error>
        let time: Timestamp
    }

    package let id: String = Seal.random(16).hex
    package let progress: WorkProgress = WorkProgress()
    let sender: Sender
    private let start: ContinuousClock.Instant = .now
    private let end: Mutex<End?> = Mutex(nil)
    private let ending: Latch = Latch()

    init(of sender: Sender) { self.sender = sender }

    /// The time since its start.
    package var seconds: Int64 { (ContinuousClock.now - start).components.seconds }

    /// Nil while it runs.
    var ended: Timestamp? { end.withLock { $0?.time } }

    /// Lets other requests work meanwhile.
    ///
    /// - Returns: nil if the work is still running after the wait.
    /// - Throws: the failure of the work.
    package func result<Value: Sendable>(within limit: Duration) async throws -> Value? {
        await Turn.waiting { await wait(atMost: limit) }
        return try result()
    }

    func wait(atMost limit: Duration) async { await ending.wait(atMost: limit) }

    func result<Value: Sendable>() throws -> Value? {
        try end.withLock { $0?.result }?.get() as? Value
    }

    /// Only the first result counts.
    func finish(_ result: Result<any Sendable, any Error>, at time: Timestamp) {
        end.withLock { if $0 == nil { $0 = End(result: result, time: time) } }
        ending.open()
    }
}
