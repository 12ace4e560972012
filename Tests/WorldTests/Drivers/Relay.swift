import Foundation
import Synchronization

/// Passes a command's requests to the node until the line breaks, and then answers 502.
struct Relay {
    /// The transactions that reach the node.
    let transactions: Int
    /// Whether the response to the last of them is lost.
    let losesResponse: Bool

    /// Calls `body` with the relay's port.
    func run<Value>(to node: Int, _ body: (Int) throws -> Value) throws -> Value {
        let remaining = Mutex(transactions)
        let server = try LoopbackServer { request in
            remaining.withLock { left in
                let failure = Connection.Message(
                    head: "HTTP/1.1 502 Bad Gateway\r\nContent-Length: 0")
                guard left > 0, let passed = try? forward(request, to: node) else { return failure }
                if request.head.hasPrefix("POST /v1/transactions") { left -= 1 }
                return left > 0 || !losesResponse ? passed : failure
            }
        }
        defer { server.stop() }
        return try body(server.port)
    }

    private func forward(_ request: Connection.Message, to node: Int) throws -> Connection.Message {
        let connection = try Connection(port: node)
        try connection.send(request)
        return try connection.receive()
    }
}
