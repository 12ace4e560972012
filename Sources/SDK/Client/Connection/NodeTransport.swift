package import Foundation

/// Carries requests to a node: over HTTP, or within the process in tests.
package protocol NodeTransport: Sendable {
    /// Returns the response whatever its status, and throws only if there is none.
    func send(_ request: NodeRequest) async throws -> NodeClient.Answer

    /// Passes the body of a response with status 200 to `receive` as it arrives, instead of
    /// returning it.
    func stream(
        _ request: NodeRequest, to receive: @escaping @Sendable ([UInt8]) -> Void
    ) async throws -> NodeClient.Answer
}

extension NodeTransport {
    package func stream(
        _ request: NodeRequest, to receive: @escaping @Sendable ([UInt8]) -> Void
    ) async throws -> NodeClient.Answer {
        let answer = try await send(request)
        guard answer.status == 200 else { return answer }
        receive(answer.bytes)
        return NodeClient.Answer(status: 200, bytes: [])
    }
}

/// A request to one of a node's ports.
package struct NodeRequest: Sendable {
    /// The HTTP methods that a node supports.
    package enum Method: String, Sendable {
        case get = "GET"
        case post = "POST"
        case put = "PUT"
    }

    package let method: Method
    package let url: URL
    package var headers: [String: String] = [:]
    package var body: [UInt8]?
}
