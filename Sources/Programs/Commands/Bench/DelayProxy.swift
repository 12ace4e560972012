import NIOCore
import NIOPosix

/// A proxy on the loopback interface that makes a node seem far away.
///
/// It delays the bytes only, not the handshake of a connection, and does not limit the bandwidth.
enum DelayProxy {
    /// - Parameter delay: the round-trip time in milliseconds.
    /// - Returns: the port that it listens on.
    static func start(to port: Int, delay: Int) async throws -> Int {
        let oneWay = TimeAmount.microseconds(Int64(delay) * 500)
        let server = try await ServerBootstrap(group: MultiThreadedEventLoopGroup.singleton)
            .childChannelOption(.tcpOption(.tcp_nodelay), value: 1)
            .childChannelInitializer { client in
                ClientBootstrap(group: client.eventLoop)
                    .channelInitializer { $0.pipeline.addHandler(Relay(to: client, after: oneWay)) }
                    .connect(host: "127.0.0.1", port: port)
                    .flatMap { client.pipeline.addHandler(Relay(to: $0, after: oneWay)) }
            }
            .bind(host: "127.0.0.1", port: 0).get()
        return server.localAddress?.port ?? 0
    }

    /// Passes what one side sends, and its closing, to the other side.
    private final class Relay: ChannelInboundHandler, Sendable {
        typealias InboundIn = ByteBuffer

        private let other: any Channel
        private let delay: TimeAmount

        init(to other: any Channel, after delay: TimeAmount) {
            self.other = other
            self.delay = delay
        }

        func channelRead(context: ChannelHandlerContext, data: NIOAny) {
            let bytes = unwrapInboundIn(data)
            context.eventLoop.scheduleTask(in: delay) {
                self.other.writeAndFlush(bytes, promise: nil)
            }
        }

        func channelInactive(context: ChannelHandlerContext) {
            context.eventLoop.scheduleTask(in: delay) { self.other.close(promise: nil) }
        }
    }
}
