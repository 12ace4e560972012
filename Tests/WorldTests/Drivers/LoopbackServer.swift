import Foundation

/// An HTTP server on a free loopback port. Its own thread answers one request at a time.
final class LoopbackServer: Sendable {
    let port: Int
    private let listener: Int32
    private let ended = DispatchSemaphore(value: 0)

    init(respond: @escaping @Sendable (Connection.Message) -> Connection.Message) throws {
        let listener = try Connection.socket(port: 0, bind)
        var address = sockaddr_in()
        var length = socklen_t(MemoryLayout<sockaddr_in>.size)
        let named = withUnsafeMutablePointer(to: &address) {
            $0.withMemoryRebound(to: sockaddr.self, capacity: 1) {
                getsockname(listener, $0, &length)
            }
        }
        guard named == 0, listen(listener, 64) == 0 else {
            let failure = WorldError("no server: error \(errno)")
            close(listener)
            throw failure
        }
        self.listener = listener
        port = Int(UInt16(bigEndian: address.sin_port))
        Thread.detachNewThread { [ended] in
            Self.serve(listener, respond)
            ended.signal()
        }
    }

    /// Call it exactly once.
    func stop() {
        shutdown(listener, Int32(SHUT_RDWR))
        ended.wait()
        close(listener)
    }

    private static func serve(
        _ listener: Int32, _ respond: (Connection.Message) -> Connection.Message
    ) {
        while true {
            let accepted = accept(listener, nil, nil)
            if accepted < 0, errno == EINTR { continue }
            guard accepted >= 0 else { return }
            let client = Connection(descriptor: accepted)
            guard let request = try? client.receive() else { continue }
            var response = respond(request)
            response.head += "\r\nConnection: close"
            try? client.send(response)
        }
    }
}
