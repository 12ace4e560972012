import Synchronization

/// How much of what one peer sent waits for the driver: beyond that its connection is not read, and
/// the peer feels it.
final class PeerWindow: Sendable {
    /// Messages of a peer that wait at once.
    static let messages = 256
    /// Bytes of a peer that wait at once, unless it is one message.
    static let bytes = 20 * 1_024 * 1_024

    private struct State {
        var messages = 0
        var bytes = 0
        /// The events of one peer never overlap, so there is one who waits at most.
        var waiter: AsyncStream<Void>.Continuation?

        func hasRoom(for size: Int) -> Bool {
            messages < PeerWindow.messages && (messages == 0 || bytes + size <= PeerWindow.bytes)
        }

        mutating func enter(_ size: Int) {
            messages += 1
            bytes += size
        }
    }

    private let state = Mutex(State())

    /// Room taken by one message; given back once.
    final class Share: Sendable {
        private let window: PeerWindow
        private let bytes: Mutex<Int?>

        fileprivate init(_ window: PeerWindow, _ bytes: Int) {
            self.window = window
            self.bytes = Mutex(bytes)
        }

        func giveBack() {
            let size = bytes.withLock { bytes in
                defer { bytes = nil }
                return bytes
            }
            if let size { window.leave(size) }
        }
    }

    /// Nil where there is no room.
    func enterAtOnce(_ bytes: Int) -> Share? {
        state.withLock { state in
            guard state.hasRoom(for: bytes) else { return nil }
            state.enter(bytes)
            return Share(self, bytes)
        }
    }

    /// Waits until there is room; returns early when the task is cancelled.
    func enter(_ bytes: Int) async -> Share {
        while let room = state.withLock({ state -> AsyncStream<Void>? in
            guard !state.hasRoom(for: bytes), !Task.isCancelled else {
                state.enter(bytes)
                return nil
            }
            let (stream, continuation) = AsyncStream<Void>.makeStream()
            state.waiter = continuation
            return stream
        }) {
            for await _ in room {}
        }
        return Share(self, bytes)
    }

    private func leave(_ bytes: Int) {
        let waiter = state.withLock { state in
            state.messages -= 1
            state.bytes -= bytes
            defer { state.waiter = nil }
            return state.waiter
        }
        waiter?.finish()
    }
}
