import NIOCore
import NIOPosix

extension HostAddresses {
    /// Gives NIO's staggered connection attempts the checked addresses, and no others.
    private struct FixedResolver: Resolver, Sendable {
        let addresses: [SocketAddress]
        let loop: any EventLoop

        func initiateAQuery(host: String, port: Int) -> EventLoopFuture<[SocketAddress]> {
            loop.makeSucceededFuture(addresses.filter { $0.protocol == .inet })
        }

        func initiateAAAAQuery(host: String, port: Int) -> EventLoopFuture<[SocketAddress]> {
            loop.makeSucceededFuture(addresses.filter { $0.protocol == .inet6 })
        }

        func cancelQueries() {}
    }

    private static let attemptLimit: Int = 16
    private static let attemptSeconds: Int64 = 5

    /// One of a host's checked addresses that accepts a connection, or else the first.
    ///
    /// The HTTP client can be pinned to only one address. Choosing it with an empty connection
    /// means that no request is ever sent twice.
    package static func reachable(among addresses: [String], port: Int) async throws -> String {
        guard let first: String = addresses.first else { throw AddressError.noAddress }
        guard addresses.count > 1 else { return first }
        let loop: any EventLoop = MultiThreadedEventLoopGroup.singleton.next()
        let candidates: [SocketAddress] = try addresses.prefix(attemptLimit).map {
            try SocketAddress(ipAddress: $0, port: port)
        }
        let attempt: EventLoopFuture<any Channel> = ClientBootstrap(group: loop)
            .resolver(FixedResolver(addresses: candidates, loop: loop))
            .connectTimeout(.seconds(attemptSeconds))
            .connect(host: "checked.invalid", port: port)
        guard let channel: any Channel = try? await attempt.get() else { return first }
        defer { channel.close(promise: nil) }
        return channel.remoteAddress?.ipAddress ?? first
    }
}
