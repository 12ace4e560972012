import Client
import Foundation
import NIOCore
import Peering
import ServiceLifecycle

/// An HTTP server that names its address where it cannot listen there.
struct ListeningServer<Server: Service>: Service {
    let server: Server
    let host: String
    let port: Int

    func run() async throws {
        do {
            try await server.run()
        } catch let error as IOError
            where [EADDRINUSE, EADDRNOTAVAIL, EACCES].contains(error.errnoCode)
        {
            throw ClientFailure.failed(
                "cannot listen on \(PeerAddress(host: host, port: port)): "
                    + String(cString: strerror(error.errnoCode)))
        }
    }
}
