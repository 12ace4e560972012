import Foundation
import Glibc
import Synchronization
import Testing

/// Milliseconds for what must come about: long, for all tests share the machine, and nothing waits
/// so long but a failure.
let patience = 300_000

/// A connection to a port of this machine, with calls that wait.
final class Connection: Sendable {
    private let descriptor: Int32
    private let isOpen = Atomic(true)

    /// - Parameter buffer: bytes that the system takes for this side before it is asked; as many
    ///   as it likes where it is nil.
    init(port: Int, buffer: Int32? = nil) throws {
        let number = socket(AF_INET, Int32(SOCK_STREAM.rawValue), 0)
        descriptor = number
        if var buffer {
            let size = socklen_t(MemoryLayout<Int32>.size)
            try #require(setsockopt(number, SOL_SOCKET, SO_RCVBUF, &buffer, size) == 0)
        }
        var address = sockaddr_in()
        address.sin_family = sa_family_t(AF_INET)
        address.sin_port = in_port_t(UInt16(port)).bigEndian
        address.sin_addr.s_addr = in_addr_t(0x7f00_0001).bigEndian
        let result = withUnsafePointer(to: &address) { pointer in
            pointer.withMemoryRebound(to: sockaddr.self, capacity: 1) {
                connect(number, $0, socklen_t(MemoryLayout<sockaddr_in>.size))
            }
        }
        try #require(result == 0)
    }

    deinit { if isOpen.exchange(false, ordering: .relaxed) { close(descriptor) } }

    /// Closes it before its time.
    func hangUp() { if isOpen.exchange(false, ordering: .relaxed) { close(descriptor) } }

    func send(_ text: String) {
        _ = Glibc.send(descriptor, text, text.utf8.count, Int32(MSG_NOSIGNAL))
    }

    /// Says that nothing more will be sent.
    func finish() { shutdown(descriptor, Int32(SHUT_WR)) }

    /// What comes next: text, nothing where the other side has closed, nil where it is silent.
    func receive(withinMilliseconds limit: Int) async -> String? {
        await waiting { descriptor in
            Self.nextChunk(descriptor, within: limit).map { String(decoding: $0, as: UTF8.self) }
        }
    }

    /// Returns everything until the other side closes, or nil if it falls silent.
    func rest() async -> String? {
        await waiting { descriptor in
            var all: [UInt8] = []
            while let chunk = Self.nextChunk(descriptor) {
                guard !chunk.isEmpty else { return String(decoding: all, as: UTF8.self) }
                all += chunk
            }
            return nil
        }
    }

    /// Returns at least `count` bytes, or fewer if the other side closes.
    func receive(bytes count: Int) async -> String {
        await waiting { descriptor in
            var all: [UInt8] = []
            while all.count < count, let chunk = Self.nextChunk(descriptor), !chunk.isEmpty {
                all += chunk
            }
            return String(decoding: all, as: UTF8.self)
        }
    }

    /// The number of bytes that come until the other side closes, taken with a pause after each
    /// piece for so many seconds; nil where the other side falls silent.
    func countSlowly(pausing milliseconds: UInt32, forSeconds seconds: Int) async -> Int? {
        await waiting { descriptor in
            let end = ContinuousClock.now + .seconds(seconds)
            var all = 0
            while true {
                guard let chunk = Self.nextChunk(descriptor) else { return nil }
                guard !chunk.isEmpty else { return all }
                all += chunk.count
                if ContinuousClock.now < end { usleep(1_000 * milliseconds) }
            }
        }
    }

    /// Whether a request that is sent again and again is answered for so many seconds after its
    /// first answer.
    func keepsAnswering(_ request: String, forSeconds seconds: Int) async -> Bool {
        await waiting { descriptor in
            var end: ContinuousClock.Instant?
            while end.map({ ContinuousClock.now < $0 }) ?? true {
                _ = Glibc.send(descriptor, request, request.utf8.count, Int32(MSG_NOSIGNAL))
                guard Self.nextChunk(descriptor)?.isEmpty == false else { return false }
                end = end ?? .now + .seconds(seconds)
                usleep(100_000)
            }
            return true
        }
    }

    /// Whether the other side breaks the connection off, while nothing is taken of what it sent.
    func isReset(withinMilliseconds limit: Int) async -> Bool {
        await waiting { descriptor in
            // A reset is told without being asked for.
            var poll = pollfd(fd: descriptor, events: 0, revents: 0)
            return Glibc.poll(&poll, 1, Int32(limit)) > 0
        }
    }

    /// Blocks until bytes come. Returns none if the other side has closed, and nil if it is silent.
    private static func nextChunk(_ descriptor: Int32, within limit: Int = patience) -> [UInt8]? {
        var poll = pollfd(fd: descriptor, events: Int16(POLLIN), revents: 0)
        guard Glibc.poll(&poll, 1, Int32(limit)) > 0 else { return nil }
        return [UInt8](unsafeUninitializedCapacity: 65_536) { bytes, count in
            count = max(0, recv(descriptor, bytes.baseAddress, bytes.count, 0))
        }
    }

    /// Runs `body` on a new thread. Dispatch's queues share their threads with all other tests,
    /// which would delay the client for longer than a server's timeout.
    private func waiting<Value: Sendable>(
        _ body: @escaping @Sendable (Int32) -> Value
    ) async -> Value {
        await withCheckedContinuation { continuation in
            Thread.detachNewThread { [self] in
                continuation.resume(returning: body(descriptor))
            }
        }
    }
}
