import AsyncHTTPClient
import Foundation
import NIOSSL
import Synchronization

/// The verbs' HTTP clients, which live as long as the process.
enum NodeConnections {
    /// In what clients differ.
    private struct Manner: Hashable {
        let followsRedirections: Bool
        let proxy: EnvironmentProxy?
    }

    private static let clients = Mutex<[Manner: HTTPClient]>([:])

    static func client(for address: URL, followsRedirections: Bool) -> HTTPClient {
        let manner = Manner(
            followsRedirections: followsRedirections, proxy: .own(for: address))
        return clients.withLock { clients in
            if let client = clients[manner] { return client }
            var configuration = configuration(proxy: manner.proxy)
            if !followsRedirections { configuration.redirectConfiguration = .disallow }
            let client = HTTPClient(
                eventLoopGroupProvider: .singleton, configuration: configuration)
            clients[manner] = client
            return client
        }
    }

    /// What all clients have in common. A node that is not there is told at once.
    static func configuration(proxy: EnvironmentProxy?) -> HTTPClient.Configuration {
        var configuration = HTTPClient.Configuration()
        configuration.connectionPool.retryConnectionEstablishment = false
        // Each submission holds its connection until it is final.
        configuration.connectionPool.concurrentHTTP1ConnectionsPerHostSoftLimit = 1_024
        configuration.proxy = proxy.map {
            .server(host: $0.host, port: $0.port, authorization: $0.authorization)
        }
        // The library's default still accepts TLS 1.0.
        var tls: TLSConfiguration = TLSConfiguration.makeClientConfiguration()
        tls.minimumTLSVersion = .tlsv12
        if let file = TrustedRoots.chosen { tls.trustRoots = .file(file) }
        configuration.tlsConfiguration = tls
        return configuration
    }
}
