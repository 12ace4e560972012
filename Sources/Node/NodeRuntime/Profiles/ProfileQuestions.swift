import Foundation
import Primitives
import Synchronization

/// Questions for profiles that were sent and wait for an answer: one round for each peer.
final class ProfileQuestions: Sendable {
    private let open = Mutex<[PublicKey: AsyncStream<Data>.Continuation]>([:])

    /// Sends some questions and waits for the peer's next answers.
    ///
    /// - Returns: those that came in time; none if a round is open already.
    func ask(
        _ key: PublicKey, count: Int = 1, withinMilliseconds limit: Int, send: @Sendable () -> Void
    ) async -> [Data] {
        let (stream, continuation) = AsyncStream<Data>.makeStream(
            bufferingPolicy: .bufferingOldest(count))
        let isFree = open.withLock { open in
            guard open[key] == nil else { return false }
            open[key] = continuation
            return true
        }
        guard isFree else { return [] }
        defer { open.withLock { $0[key] = nil } }
        send()
        return await withDiscardingTaskGroup { group in
            group.addTask {
                try? await Task.sleep(for: .milliseconds(limit))
                continuation.finish()
            }
            defer { group.cancelAll() }
            return await stream.prefix(count).reduce(into: []) { $0.append($1) }
        }
    }

    /// An answer came; one that nobody asked for is let go.
    func deliver(_ answer: Data, from key: PublicKey) {
        let continuation = open.withLock { $0[key] }
        continuation?.yield(answer)
    }
}
