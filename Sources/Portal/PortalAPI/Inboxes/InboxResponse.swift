import HTTPTypes
import Hummingbird
import NIOCore
import Primitives

/// A response to a logger or payment system.
struct InboxResponse: Error {
    let status: HTTPResponse.Status
    var json: CanonicalJSON?

    /// For the inbox's page.
    var problem: String?

    var response: Response {
        var headers: HTTPFields = [.cacheControl: "no-store", .xContentTypeOptions: "nosniff"]
        if let name = HTTPField.Name("X-Influxdb-Version") { headers[name] = "1.8" }
        if status == .unauthorized { headers[.wwwAuthenticate] = "Bearer" }
        if status == .serviceUnavailable { headers[.retryAfter] = "5" }
        guard let json else { return Response(status: status, headers: headers) }
        headers[.contentType] = "application/json"
        return Response(
            status: status, headers: headers,
            body: .init(byteBuffer: ByteBuffer(bytes: json.canonicalBytes)))
    }
}

extension InboxResponse {
    /// Clients of InfluxDB 1 show `error`, those of version 2 `message`.
    init(_ status: HTTPResponse.Status, _ problem: String) {
        self.init(
            status: status, json: ["error": .string(problem), "message": .string(problem)],
            problem: problem)
    }

    static func tooLarge(_ limit: Int) -> InboxResponse {
        InboxResponse(.contentTooLarge, "the body is larger than \(limit) bytes")
    }
}
