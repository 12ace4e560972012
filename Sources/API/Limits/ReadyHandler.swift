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

    private func send(_ reply: ReadyAnswers.Reply, _ context: ChannelHandlerContext) {
        var head = reply.head
        head.headerFields.append(HTTPField(name: .date, value: presentDate))
        head.headerFields.append(HTTPField(name: .server, value: ServerLimits.serverName))
        if reply.file != nil { cork(true, context) }
        context.write(wrapOutboundOut(.head(head)), promise: nil)
        if let file = reply.file {
            context.triggerUserOutboundEvent(file, promise: nil)
        } else if let body = reply.body {
            context.write(wrapOutboundOut(.body(body)), promise: nil)
        }
        context.writeAndFlush(wrapOutboundOut(.end(nil)), promise: nil)
        if reply.file != nil { cork(false, context) }
    }

    /// Head and file are two calls to the system. While the socket is corked the head waits for the
    /// file; in a packet of its own it would wake the client for nothing.
    private func cork(_ isOn: Bool, _ context: ChannelHandlerContext) {
        #if os(Linux)
            // Where it fails the answer is sent all the same.
            _ = (context.channel as? any SocketOptionProvider)?.unsafeSetSocketOption(
                level: .tcp, name: NIOBSDSocket.Option(rawValue: TCP_CORK),
                value: CInt(isOn ? 1 : 0))
        #endif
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
