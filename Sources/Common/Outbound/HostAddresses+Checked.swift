package import AsyncHTTPClient
package import NIOCore
import NIOSSL

/// Finds the addresses of a host.
package typealias AddressLookup =
    @Sendable (_ host: String, _ port: Int) async throws -> [SocketAddress]

extension HostAddresses {
    /// Resolves a host once, and returns its addresses, of which there is at least one.
    ///
    /// - Throws: ``AddressError``.
    package static func checked(
        _ host: String, port: Int, allowsPrivate: Bool, within limit: Duration,
        lookUp: @escaping AddressLookup = find
    ) async throws -> [String] {
        let found: [SocketAddress] = try await withThrowingTaskGroup(of: [SocketAddress].self) {
            group in
            group.addTask { try await lookUp(host, port) }
            group.addTask {
                try await Task.sleep(for: limit)
                throw AddressError.slowLookUp
            }
            defer { group.cancelAll() }
            return try await group.next() ?? []
        }
        let addresses: [String] = found.compactMap(\.ipAddress)
        guard !addresses.isEmpty else { throw AddressError.noAddress }
        // One of several may not hide behind the others.
        guard allowsPrivate || found.allSatisfy({ PublicAddress.isPublic($0) }) else {
            throw AddressError.privateAddress
        }
        return addresses
    }
}

extension HTTPClient.Configuration {
    /// Connects only to the checked address of a host, and follows no redirect.
    package init(pinning host: String, to address: String, connectSeconds: Int) {
        self.init()
        redirectConfiguration = .disallow
        httpVersion = .http1Only
        timeout.connect = .seconds(Int64(connectSeconds))
        dnsOverride = [host: address]
        // The library's default still accepts TLS 1.0.
        var tls: TLSConfiguration = TLSConfiguration.makeClientConfiguration()
        tls.minimumTLSVersion = .tlsv12
        tlsConfiguration = tls
    }
}
