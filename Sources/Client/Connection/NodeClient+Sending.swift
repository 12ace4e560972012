import AsyncHTTPClient
import Foundation
import NIOCore
import NIOHTTP1
import Primitives

/// Requests on their way, and answers on theirs.
extension NodeClient {
    /// Sends a request, and again for a minute where the node says that it has had enough of them
    /// from this address for now.
    func send(
        _ method: HTTPMethod, _ url: String, body: [UInt8]? = nil, type: String? = nil,
        prefer: String? = nil, authorization: String? = nil
    ) async throws -> Answer {
        var request = HTTPClientRequest(url: url)
        request.method = method
        if let type { request.headers.add(name: "Content-Type", value: type) }
        if let prefer { request.headers.add(name: "Prefer", value: prefer) }
        if let authorization { request.headers.add(name: "Authorization", value: authorization) }
        if let body { request.body = .bytes(ByteBuffer(bytes: body)) }
        var waited: UInt64 = 0
        while true {
            let answer = try await sendOnce(request)
            let pause = NodeClient.pause(after: answer)
            guard answer.status == 429, waited + pause <= NodeClient.waitSeconds else {
                return answer
            }
            tell(
                waited, "the node is rate-limiting this address; retrying")
            waited += pause
            try await Task.sleep(for: .seconds(pause))
        }
    }

    private func sendOnce(_ request: HTTPClientRequest) async throws -> Answer {
        let address = try checked(request.url)
        // A question may be asked elsewhere. What was signed is not handed to somebody else by
        // itself (RFC 9110, section 15.4): the client would even make a question of it.
        let client = NodeConnections.client(
            for: address, followsRedirections: request.method == .GET)
        do {
            let response = try await client.execute(request, timeout: patience)
            let bytes = try await whole(response.body)
            if (300..<400).contains(response.status.code),
                let location = response.headers.first(name: "Location")
            {
                throw redirected(address, to: location)
            }
            return Answer(
                status: response.status.code, bytes: bytes,
                retryAfter: response.headers.first(name: "Retry-After").flatMap {
                    UInt64(decimal: $0)
                })
        } catch let failure as ClientFailure {
            throw failure
        } catch {
            // What arrived may have been taken, although nobody said so.
            let mayBeTaken = request.method == .POST && NodeClient.isHangUp(error)
            guard !mayBeTaken else { throw cutOff(address) }
            throw await unreachable(address, error)
        }
    }

    /// Hands on a public resource as it arrives; an answer other than 200 is one whole failure.
    package func download(
        _ path: String, _ take: @escaping @Sendable ([UInt8]) -> Void
    ) async throws {
        let address = try checked(publicURL + path)
        let client = NodeConnections.client(for: address, followsRedirections: true)
        let response: HTTPClientResponse
        do {
            response = try await client.execute(
                HTTPClientRequest(url: publicURL + path), timeout: patience)
            guard response.status == .ok else {
                let answer = Answer(
                    status: response.status.code, bytes: try await whole(response.body))
                throw failure(answer, path)
            }
        } catch let failure as ClientFailure {
            throw failure
        } catch {
            throw await unreachable(address, error)
        }
        do {
            try await IdleLimit.read(response.body, waitingAtMost: pause, into: ()) { _, part in
                take(Array(part.readableBytesView))
            }
        } catch {
            throw ClientFailure.failed("the connection was cut: incomplete response for \(path)")
        }
    }

    private var pause: Duration { .nanoseconds(patience.nanoseconds) }

    private func whole(_ body: HTTPClientResponse.Body) async throws -> [UInt8] {
        try await IdleLimit.read(body, waitingAtMost: pause, into: []) { bytes, part in
            guard bytes.count + part.readableBytes <= NodeClient.answerLimit else {
                throw ClientFailure.failed(
                    "the answer is longer than \(NodeClient.answerLimit) bytes")
            }
            bytes += part.readableBytesView
        }
    }

    /// An address that a request can go to; it may be anything that was typed.
    private func checked(_ url: String) throws -> URL {
        guard let address = URL(string: url), address.host?.isEmpty == false,
            ["http", "https"].contains(address.scheme ?? ""),
            address.port.map({ (1...65_535).contains($0) }) ?? !NodeClient.namesPort(url)
        else {
            throw ClientFailure.failed(
                "“\(base(of: url).url)” is not a node address, such as "
                    + "http://127.0.0.1:8080; see --public (DREC_PUBLIC) and --member "
                    + "(DREC_MEMBER)")
        }
        return address
    }

    /// Whether an address has a port, which may be larger than any number.
    private static func namesPort(_ url: String) -> Bool {
        let host = url.split(separator: "/", omittingEmptySubsequences: false).dropFirst(2).first
        return host?.split(separator: "]").last?.contains(":") ?? false
    }
}
