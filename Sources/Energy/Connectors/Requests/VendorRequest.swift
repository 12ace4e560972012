import AsyncHTTPClient
import Foundation
import NIOCore
import NIOHTTP1
import NIOHTTPCompression
import NIOSSL
import Outbound
import Primitives

/// One request to a vendor, bounded in its destination, time and size.
struct VendorRequest: Sendable {
    /// After decompression.
    private static let responseByteLimit: Int = 16 << 20

    let target: String
    let body: String?
    private(set) var headers: HTTPHeaders = [
        "Accept": "application/json", "User-Agent": "drec-connectors/1",
    ]

    init(_ template: RequestTemplate, of connector: Connector, values: Placeholders) throws {
        target = try values.target(of: template)
        body = try template.body.map { try values.json($0) ?? "null" }
        if body != nil { headers.add(name: "Content-Type", value: "application/json") }
        for (name, value) in connector.headers {
            if let text: String = try values.text(value) {
                headers.replaceOrAdd(name: name, value: text)
            }
        }
    }

    private var method: HTTPMethod { body == nil ? .GET : .POST }

    mutating func signForSolis(keyID: String, secret: String, at now: Date) {
        let digest: String = Data(LegacyHash.md5(Array((body ?? "").utf8)))
            .base64EncodedString()
        let date: String = DateFormatter.http.string(from: now)
        let lines: [String] = [method.rawValue, digest, "application/json", date, target]
        let signature: Data = Data(
            LegacyHash.keyedSHA1(
                Array(secret.utf8), over: Array(lines.joined(separator: "\n").utf8)))
        headers.replaceOrAdd(name: "Content-MD5", value: digest)
        headers.replaceOrAdd(name: "Date", value: date)
        headers.replaceOrAdd(
            name: "Authorization", value: "API \(keyID):\(signature.base64EncodedString())")
    }

    /// - Throws: ``VendorFailure`` or `CancellationError`.
    func send(to region: Connector.Region, network: Connector.Network) async throws
        -> VendorResponse
    {
        do {
            // The client's own deadline ends with the response's head.
            return try await withThrowingTaskGroup(of: VendorResponse?.self) { group in
                group.addTask { try await exchange(with: region, network: network) }
                group.addTask {
                    try await Task.sleep(for: .seconds(network.timeoutSeconds))
                    return nil
                }
                defer { group.cancelAll() }
                guard let response: VendorResponse = try await group.next() ?? nil else {
                    throw HTTPClientError.deadlineExceeded
                }
                return response
            }
        } catch {
            try Task.checkCancellation()
            throw Self.failure(error)
        }
    }

    private func exchange(with region: Connector.Region, network: Connector.Network) async throws
        -> VendorResponse
    {
        let addresses: [String] = try await HostAddresses.checked(
            region.hostName, port: region.port, allowsPrivate: network.allowsPrivate,
            within: .seconds(network.timeoutSeconds))
        let address: String = try await HostAddresses.reachable(among: addresses, port: region.port)
        var configuration: HTTPClient.Configuration = .init(
            pinning: region.hostName, to: address, connectSeconds: network.timeoutSeconds)
        configuration.decompression = .enabled(limit: .size(Self.responseByteLimit))
        configuration.connectionPool.retryConnectionEstablishment = false
        if let roots: String = ProcessInfo.processInfo.environment["SSL_CERT_FILE"], !roots.isEmpty
        {
            configuration.tlsConfiguration?.trustRoots = .file(roots)
        }
        var request: HTTPClientRequest = HTTPClientRequest(url: region.host + target)
        request.method = method
        request.headers = headers
        request.body = body.map { .bytes(ByteBuffer(string: $0)) }
        return try await HTTPClient.withHTTPClient(configuration: configuration) { client in
            let response: HTTPClientResponse = try await client.execute(
                request, deadline: .distantFuture)
            let content: ByteBuffer = try await response.body.collect(upTo: Self.responseByteLimit)
            return VendorResponse(
                status: Int(response.status.code), headers: response.headers,
                body: Array(buffer: content))
        }
    }

    /// A library's own message may quote the request, so none is passed on.
    private static func failure(_ error: any Error) -> VendorFailure {
        switch error {
        case AddressError.privateAddress: .forbiddenAddress
        case is AddressError: .unavailable(code: "host not found", retryAfterSeconds: nil)
        case is NIOTooManyBytesError, NIOHTTPDecompression.DecompressionError.limit:
            .invalidResponse(code: "too large")
        case is NIOHTTPDecompression.DecompressionError:
            .invalidResponse(code: "invalid compression")
        case let error as HTTPClientError where error == .deadlineExceeded:
            .unavailable(code: "timeout", retryAfterSeconds: nil)
        case is NIOSSLError, is NIOSSLExtraError:
            .unavailable(code: "TLS failed", retryAfterSeconds: nil)
        default: .unavailable(code: "connection failed", retryAfterSeconds: nil)
        }
    }
}
