import AsyncHTTPClient
import Foundation
import Localization
import NIOCore
import NIOHTTP1
import Primitives

/// Sends requests over the process's pooled HTTP connections.
struct HTTPTransport: NodeTransport {
    /// The longest wait for the start of a response, and for each further chunk.
    let timeout: TimeAmount

    private var idleLimit: Duration { .nanoseconds(timeout.nanoseconds) }

    func send(_ request: NodeRequest) async throws -> NodeClient.Answer {
        try await collect(execute(request))
    }

    func stream(
        _ request: NodeRequest, to receive: @escaping @Sendable ([UInt8]) -> Void
    ) async throws -> NodeClient.Answer {
        let response = try await execute(request)
        guard response.status == .ok else { return try await collect(response) }
        do {
            try await IdleLimit.read(response.body, waitingAtMost: idleLimit, into: ()) { _, part in
                receive(Array(part.readableBytesView))
            }
        } catch {
            throw ClientFailure.failed(
                Phrase(
                    "The connection was cut: incomplete response for {path}.",
                    ["path": request.url.path]))
        }
        return NodeClient.Answer(status: 200, bytes: [])
    }

    private func execute(_ request: NodeRequest) async throws -> HTTPClientResponse {
        var outgoing = HTTPClientRequest(url: request.url.absoluteString)
        outgoing.method = HTTPMethod(rawValue: request.method.rawValue)
        for (name, value) in request.headers { outgoing.headers.add(name: name, value: value) }
        outgoing.body = request.body.map { .bytes(ByteBuffer(bytes: $0)) }
        // Signed data must not follow a redirection (RFC 9110, section 15.4); the HTTP client would
        // even turn the request into a GET.
        return try await NodeConnections.client(
            for: request.url, followsRedirections: request.method == .get
        ).execute(outgoing, timeout: timeout)
    }

    private func collect(_ response: HTTPClientResponse) async throws -> NodeClient.Answer {
        let limit = NodeClient.answerLimit
        let bytes = try await IdleLimit.read(
            response.body, waitingAtMost: idleLimit, into: [UInt8]()
        ) { bytes, part in
            guard bytes.count + part.readableBytes <= limit else {
                throw ClientFailure.failed(
                    Phrase("The response is longer than {limit} bytes.", ["limit": limit]))
            }
            bytes += part.readableBytesView
        }
        return NodeClient.Answer(
            status: response.status.code, bytes: bytes,
            retryAfter: response.headers.first(name: "Retry-After").flatMap { UInt64(decimal: $0) },
            location: response.headers.first(name: "Location"))
    }
}
