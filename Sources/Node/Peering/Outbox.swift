import Foundation
import NIOCore
import Synchronization

/// A connection's outgoing queue, filled by anyone and emptied on the connection's thread.
final class Outbox: Sendable {
    private struct State {
        var queue: OutgoingQueue
        /// Nothing goes out before the greeting has.
        var isOpen = false
        var isClosed = false
    }

    private let state: Mutex<State>

    init(_ limits: PeeringLimits) { state = Mutex(State(queue: OutgoingQueue(limits))) }

    /// Nil when the connection is about to end.
    func put(_ message: Data, _ lane: Lane) -> OutgoingQueue.Outcome? {
        state.withLock { $0.isClosed ? nil : $0.queue.put(message, lane) }
    }

    func putHeartbeat() { state.withLock { $0.queue.putHeartbeat() } }

    func open() { state.withLock { $0.isOpen = true } }

    /// Takes nothing in any more and gives nothing out.
    func close() { state.withLock { $0.isClosed = true } }

    /// The next batch; nil where there is none now.
    func takeBatch() -> (frames: ByteBuffer, messages: Int)? {
        state.withLock { $0.isOpen && !$0.isClosed ? $0.queue.takeBatch() : nil }
    }
}
