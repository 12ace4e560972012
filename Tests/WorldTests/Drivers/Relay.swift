import Foundation

/// Passes a command's requests to the node until the line breaks, and then answers 502.
struct Relay {
    /// The transactions that reach the node.
    let transactions: Int
    /// Whether the response to the last of them is lost.
    let losesResponse: Bool

    /// Calls `body` with the relay's port.
    func run<Value>(to node: Int, _ body: (Int) throws -> Value) throws -> Value {
        let listener = try Connection.socket(port: 0, bind)
        defer { close(listener) }
        var address = sockaddr_in()
        var length = socklen_t(MemoryLayout<sockaddr_in>.size)
        let named = withUnsafeMutablePointer(to: &address) {
            $0.withMemoryRebound(to: sockaddr.self, capacity: 1) {
                getsockname(listener, $0, &length)
            }
        }
        guard named == 0, listen(listener, 64) == 0 else { throw WorldError("no relay: \(errno)") }
        let ended = DispatchSemaphore(value: 0)
        Thread.detachNewThread {
            serve(listener, node)
            ended.signal()
        }
        defer {
            shutdown(listener, Int32(SHUT_RDWR))
            ended.wait()
        }
        return try body(Int(UInt16(bigEndian: address.sin_port)))
    }

    private func serve(_ listener: Int32, _ node: Int) {
        var left = transactions
        while true {
            let accepted = accept(listener, nil, nil)
            if accepted < 0, errno == EINTR { continue }
            guard accepted >= 0 else { return }
            let client = Connection(descriptor: accepted)
            guard let request = try? client.receive() else { continue }
            var response = Connection.Message(head: "HTTP/1.1 502 Bad Gateway\r\nContent-Length: 0")
            if left > 0, let passed = try? forward(request, to: node) {
                if request.head.hasPrefix("POST /v1/transactions") { left -= 1 }
                if left > 0 || !losesResponse { response = passed }
            }
            response.head += "\r\nConnection: close"
            try? client.send(response)
        }
    }

    private func forward(_ request: Connection.Message, to node: Int) throws -> Connection.Message {
        let connection = try Connection(port: node)
        try connection.send(request)
        return try connection.receive()
    }
}
