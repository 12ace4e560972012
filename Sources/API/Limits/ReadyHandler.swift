import Foundation
import HTTPTypes
import NIOCore
import NIOHTTPTypes

/// Sends answers that are ready from the connection's own thread: the way to a task and back takes
/// longer than all the rest.
///
/// ``ConnectionWatch`` before it passes one request at a time, so answers keep their order.
final class ReadyHandler: ChannelInboundHandler, RemovableChannelHandler {
    typealias InboundIn = HTTPRequestPart
    typealias OutboundOut = HTTPResponsePart

    private let responder: PortResponder
    private var address: ClientAddress?
    /// For the request whose head came last.
    private var reply: ReadyAnswers.Reply?
    /// Whether a request came behind which nothing is answered.
    private var hasSeenLast = false
    /// Done when the system has taken the end of the latest answer from here.
    private var sent: EventLoopFuture<Void>?
    private var date: (second: time_t, text: String) = (0, "")

    init(_ responder: PortResponder) { self.responder = responder }

    func channelRead(context: ChannelHandlerContext, data: NIOAny) {
        switch unwrapInboundIn(data) {
        case .head(let head):
            // The server library sees to bodies, and to the end of a connection.
            if head.headerFields[.connection] == "close" { hasSeenLast = true }
            guard !hasSeenLast, head.method == .get, !head.headerFields.contains(.contentLength),
                !head.headerFields.contains(.transferEncoding)
            else { break }
            if address == nil { address = ClientAddress(context.remoteAddress) }
            reply = responder.replyAtOnce(to: head, from: address)
            if reply != nil { return }
        case .end:
            if let reply = reply.take() { return send(reply, context) }
        case .body: break
        }
        context.fireChannelRead(data)
    }

    /// Where the library has seen no request, it closes as soon as the client has closed its side,
    /// and drops what the client has not taken yet.
    func userInboundEventTriggered(context: ChannelHandlerContext, event: Any) {
        guard event as? ChannelEvent == .inputClosed, let sent else {
            return context.fireUserInboundEventTriggered(event)
        }
        sent.assumeIsolated().whenComplete { _ in context.fireUserInboundEventTriggered(event) }
    }

    private func send(_ reply: ReadyAnswers.Reply, _ context: ChannelHandlerContext) {
        var head = reply.head
        head.headerFields.append(HTTPField(name: .date, value: presentDate))
        head.headerFields.append(HTTPField(name: .server, value: ServerLimits.serverName))
        context.write(wrapOutboundOut(.head(head)), promise: nil)
        if let file = reply.file {
            context.triggerUserOutboundEvent(file, promise: nil)
        } else if let body = reply.body {
            context.write(wrapOutboundOut(.body(body)), promise: nil)
        }
        // Before the write, within which the next request may be answered.
        let promise = context.eventLoop.makePromise(of: Void.self)
        sent = promise.futureResult
        context.writeAndFlush(wrapOutboundOut(.end(nil)), promise: promise)
    }

    /// As RFC 9110 §5.6.7 has it. The program never leaves the locale "C", whose names these are.
    private var presentDate: String {
        var second = time(nil)
        guard second != date.second else { return date.text }
        var parts = tm()
        gmtime_r(&second, &parts)
        var text = [CChar](repeating: 0, count: 40)
        let count = strftime(&text, text.count, "%a, %d %b %Y %H:%M:%S GMT", &parts)
        date = (second, String(decoding: text[..<count].map(UInt8.init), as: UTF8.self))
        return date.text
    }
}
