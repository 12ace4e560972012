import Foundation
import Synchronization

/// Passes a client's requests to the node. It can hold the first submission back, and it can break.
final class FaultyLine: Sendable {
    /// The line breaks at a request, and stays broken.
    struct Break {
        /// The number of requests that pass before it.
        let after: Int
        let countsOnlySubmissions: Bool
        /// Whether the node still gets that request.
        let losesOnlyResponse: Bool
    }

    private struct State {
        var passed = 0
        var isBroken = false
        var holds: Bool
    }

    private let node: Int
    private let fault: Break?
    private let hidesOperations: Bool
    private let state: Mutex<State>
    private let events = AsyncStream.makeStream(of: Never.self)
    private let released = DispatchSemaphore(value: 0)

    /// - Parameter hidesOperations: whether the client is told that rules 10 are in force.
    init(to node: Int, holds: Bool, _ fault: Break?, hidesOperations: Bool) {
        self.node = node
        self.fault = fault
        self.hidesOperations = hidesOperations
        state = Mutex(State(holds: holds))
    }

    /// Calls `body` with the line's port.
    func run<Value>(_ body: (Int) async throws -> Value) async throws -> Value {
        let server = try LoopbackServer(respond: respond)
        defer {
            events.continuation.finish()
            server.stop()
        }
        return try await body(server.port)
    }

    /// Runs `body` while the first submission is held, or after a client that has sent none.
    func whileHeld<Value>(_ body: () async throws -> Value) async rethrows -> Value {
        for await _ in events.stream {}
        defer { released.signal() }
        return try await body()
    }

    private func respond(to request: Connection.Message) -> Connection.Message {
        let failure = Connection.Message(head: "HTTP/1.1 502 Bad Gateway\r\nContent-Length: 0")
        let isSubmission = request.head.hasPrefix("POST /v1/transactions")
        if isSubmission, state.withLock({ exchange(&$0.holds, with: false) }) {
            events.continuation.finish()
            released.wait()
        }
        let (wasBroken, isBroken) = state.withLock { state in
            let wasBroken = state.isBroken
            if let fault, isSubmission || !fault.countsOnlySubmissions {
                state.isBroken = wasBroken || state.passed == fault.after
                state.passed += 1
            }
            return (wasBroken, state.isBroken)
        }
        if wasBroken || isBroken && fault?.losesOnlyResponse == false { return failure }
        guard var response = try? forward(request), !isBroken else { return failure }
        if hidesOperations, request.head.contains("/operations/") {
            response.body = Data(response.text.replacing(/("rules":"?)11/) { $0.1 + "10" }.utf8)
        }
        return response
    }

    private func forward(_ request: Connection.Message) throws -> Connection.Message {
        let connection = try Connection(port: node)
        try connection.send(request)
        return try connection.receive()
    }
}
