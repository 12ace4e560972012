import AsyncHTTPClient
import Foundation
import NIOCore
import NIOHTTP1
import Testing

/// A member's response to a request on loopback.
struct Reply {
    private static let client = HTTPClient(
        eventLoopGroupProvider: .singleton,
        configuration: HTTPClient.Configuration(redirectConfiguration: .disallow))

    let status: UInt
    let location: String
    let body: String

    init(
        _ method: HTTPMethod, _ path: String, port: Int, headers: [String: String] = [:],
        body: String? = nil
    ) async throws {
        var request = HTTPClientRequest(url: "http://127.0.0.1:\(port)\(path)")
        request.method = method
        // A later member may get the same port.
        request.headers.add(name: "Connection", value: "close")
        for (name, value) in headers { request.headers.add(name: name, value: value) }
        request.body = body.map { .bytes(ByteBuffer(string: $0)) }
        let response = try await Self.client.execute(request, timeout: .minutes(10))
        status = response.status.code
        location = response.headers.first(name: "Location") ?? ""
        self.body = String(buffer: try await response.body.collect(upTo: 1 << 24))
    }

    /// The text of a page's main part, with single blanks.
    var text: String {
        let main = body.components(separatedBy: "<main").last ?? ""
        return main.components(separatedBy: "<").map { $0.drop { $0 != ">" }.dropFirst() }
            .flatMap { $0.split(whereSeparator: \.isWhitespace) }.joined(separator: " ")
    }

    func json() throws -> [String: Any] {
        let value = try? JSONSerialization.jsonObject(with: Data(body.utf8))
        return try #require(value as? [String: Any], "\(status): \(body)")
    }

    /// The value of the first input with a name.
    func field(_ name: String) throws -> String {
        let parts = body.components(separatedBy: "name=\"\(name)\" value=\"")
        return String(try #require(parts.dropFirst().first, "\(text)").prefix { $0 != "\"" })
    }
}

/// A program with an API token or an inbox's secret.
struct TokenCaller {
    let secret: String
    let port: Int

    func get(_ path: String) async throws -> Reply {
        try await Reply(.GET, path, port: port, headers: ["Authorization": "Bearer \(secret)"])
    }

    func post(_ path: String, _ body: String, type: String = "text/csv") async throws -> Reply {
        try await Reply(
            .POST, path, port: port,
            headers: ["Authorization": "Bearer \(secret)", "Content-Type": type], body: body)
    }

    func post(_ path: String, json: [String: Any]) async throws -> Reply {
        let body = String(decoding: try JSONSerialization.data(withJSONObject: json), as: UTF8.self)
        return try await post(path, body, type: "application/json")
    }
}
