import Client
import Foundation
import NIOCore
import NIOHTTP1
import NIOPosix
import Peering
import Synchronization

/// Kept connections to one port of a node, for a load that leaves the machine to the nodes.
final class BenchConnections: Sendable {
    /// The clients of a load run on it too, so that no request wakes another thread.
    static let thread = PeeringThread()

    private let host: String
    private let port: Int
    /// Those that wait for something to do.
    private let idle = Mutex<[any Channel]>([])

    /// Nil for a node that is not reached by plain HTTP: ``NodeClient`` has to ask it.
    init?(_ address: String) {
        guard let url = URLComponents(string: address), url.scheme == "http", url.path.isEmpty,
            let host = url.host, let port = url.port
        else { return nil }
        self.host = host
        self.port = port
    }

    func submit(_ batch: TransactionBatch) async throws -> [NodeClient.Answer] {
        let head = HTTPRequestHead(
            version: .http1_1, method: .POST, uri: batch.path,
            headers: [
                "Content-Type": "application/protobuf", "Prefer": batch.prefer,
                "Content-Length": "\(batch.body.count)",
            ])
        return try batch.answers(in: await ask(head, batch.body))
    }

    func get(_ path: String) async throws -> NodeClient.Answer {
        try await ask(HTTPRequestHead(version: .http1_1, method: .GET, uri: path), [])
    }

    private func ask(_ head: HTTPRequestHead, _ body: [UInt8]) async throws -> NodeClient.Answer {
        let channel: any Channel
        if let kept = idle.withLock({ $0.popLast() }), kept.isActive {
            channel = kept
        } else {
            channel = try await connect()
        }
        let answer = channel.eventLoop.makePromise(of: NIOHTTPClientResponseFull.self)
        channel.writeAndFlush(BenchExchange(head: head, body: body, answer: answer), promise: nil)
        let response = try await answer.futureResult.get()
        idle.withLock { $0.append(channel) }
        let bytes = response.body.map { Array(buffer: $0) } ?? []
        return NodeClient.Answer(status: response.head.status.code, bytes: bytes)
    }

    private func connect() async throws -> any Channel {
        try await ClientBootstrap(group: BenchConnections.thread.group)
            .channelInitializer { [host, port] channel in
                channel.eventLoop.makeCompletedFuture {
                    let pipeline = channel.pipeline.syncOperations
                    try pipeline.addHTTPClientHandlers(enableOutboundHeaderValidation: false)
                    try pipeline.addHandler(
                        NIOHTTPClientResponseAggregator(maxContentLength: NodeClient.answerLimit))
                    try pipeline.addHandler(BenchExchangeHandler(host: "\(host):\(port)"))
                }
            }
            .connect(host: host, port: port).get()
    }
}

/// A request, and who waits for its answer.
private struct BenchExchange: Sendable {
    let head: HTTPRequestHead
    let body: [UInt8]
    let answer: EventLoopPromise<NIOHTTPClientResponseFull>
}

/// One exchange after the other.
private final class BenchExchangeHandler: ChannelDuplexHandler {
    typealias InboundIn = NIOHTTPClientResponseFull
    typealias OutboundIn = BenchExchange
    typealias OutboundOut = HTTPClientRequestPart

    private let host: String
    private var answer: EventLoopPromise<NIOHTTPClientResponseFull>?

    init(host: String) { self.host = host }

    func write(context: ChannelHandlerContext, data: NIOAny, promise: EventLoopPromise<Void>?) {
        let exchange = unwrapOutboundIn(data)
        answer = exchange.answer
        var head = exchange.head
        head.headers.add(name: "Host", value: host)
        context.write(wrapOutboundOut(.head(head)), promise: nil)
        let body = context.channel.allocator.buffer(bytes: exchange.body)
        context.write(wrapOutboundOut(.body(.byteBuffer(body))), promise: nil)
        context.write(wrapOutboundOut(.end(nil)), promise: promise)
    }

    func channelRead(context: ChannelHandlerContext, data: NIOAny) {
        answer?.succeed(unwrapInboundIn(data))
        answer = nil
    }

    func channelInactive(context: ChannelHandlerContext) {
        fail(ChannelError.eof)
        context.fireChannelInactive()
    }

    func errorCaught(context: ChannelHandlerContext, error: any Error) {
        fail(error)
        context.close(promise: nil)
    }

    private func fail(_ error: any Error) {
        answer?.fail(error)
        answer = nil
    }
}
