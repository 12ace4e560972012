import Foundation
import HTTPTypes
import NIOCore
import NIOHTTPTypes

/// Sends answers that are ready from the connection's own thread: the way to a task and back takes
/// longer than all the rest. Their heads are bytes already, which ``HTTP1Rules`` lets pass.
///
/// ``ConnectionWatch`` before it passes one request at a time, so answers keep their order.
final class ReadyHandler: ChannelInboundHandler, RemovableChannelHandler {
    typealias InboundIn = HTTPRequestPart
    typealias OutboundOut = HTTPResponsePart

    /// Up to this size a copy behind the head costs less than a write of its own.
    private static let copiedBytes = 8_192

    private let responder: PortResponder
    private var address: SocketAddress?
    /// For the request whose head came last.
    private var reply: ReadyAnswers.Reply?
    /// Whether a request came behind which nothing is answered.
    private var hasSeenLast = false
    private var ending: (second: time_t, lines: ByteBuffer) = (0, ByteBuffer())

    init(_ responder: PortResponder) { self.responder = responder }

    func channelRead(context: ChannelHandlerContext, data: NIOAny) {
        switch unwrapInboundIn(data) {
        case .head(let head):
            // The server library sees to bodies, and to the end of a connection.
            if head.headerFields[.connection] == "close" { hasSeenLast = true }
            guard !hasSeenLast, head.method == .get, !head.headerFields.contains(.contentLength),
                !head.headerFields.contains(.transferEncoding)
            else { break }
            if address == nil { address = context.remoteAddress }
            reply = responder.replyAtOnce(to: head, from: address)
            if reply != nil { return }
        case .end:
            if let reply = reply.take() { return send(reply, context) }
        case .body: break
        }
        context.fireChannelRead(data)
    }

    private func send(_ reply: ReadyAnswers.Reply, _ context: ChannelHandlerContext) {
        let ending = presentEnding
        let copied = reply.body.flatMap { $0.readableBytes <= ReadyHandler.copiedBytes ? $0 : nil }
        var bytes = context.channel.allocator.buffer(
            capacity: reply.lines.readableBytes + ending.readableBytes
                + (copied?.readableBytes ?? 0))
        bytes.writeImmutableBuffer(reply.lines)
        if let fields = reply.ownFields { bytes.writeLines(fields) }
        bytes.writeImmutableBuffer(ending)
        if let copied { bytes.writeImmutableBuffer(copied) }
        let socket = reply.file == nil ? nil : context.channel as? any SocketOptionProvider
        cork(true, socket)
        context.write(wrapOutboundOut(.body(bytes)), promise: nil)
        if let file = reply.file {
            context.triggerUserOutboundEvent(file, promise: nil)
        } else if copied == nil, let body = reply.body {
            context.write(wrapOutboundOut(.body(body)), promise: nil)
        }
        context.writeAndFlush(wrapOutboundOut(.end(nil)), promise: nil)
        cork(false, socket)
    }

    /// Head and file are two calls to the system. While the socket is corked the head waits for the
    /// file; in a packet of its own it would wake the client for nothing.
    private func cork(_ isOn: Bool, _ socket: (any SocketOptionProvider)?) {
        #if os(Linux)
            // Where it fails the answer is sent all the same.
            _ = socket?.unsafeSetSocketOption(
                level: .tcp, name: NIOBSDSocket.Option(rawValue: TCP_CORK),
                value: CInt(isOn ? 1 : 0))
        #endif
    }

    /// The last fields of a head, and the empty line. The date is as RFC 9110 §5.6.7 has it: the
    /// program never leaves the locale "C", whose names these are.
    private var presentEnding: ByteBuffer {
        var second = time(nil)
        guard second != ending.second else { return ending.lines }
        var parts = tm()
        gmtime_r(&second, &parts)
        var text = [CChar](repeating: 0, count: 40)
        let count = strftime(&text, text.count, "%a, %d %b %Y %H:%M:%S GMT", &parts)
        let date = String(decoding: text[..<count].map(UInt8.init), as: UTF8.self)
        var lines = ByteBuffer()
        lines.writeLines([.date: date, .server: ServerLimits.serverName])
        lines.writeStaticString("\r\n")
        ending = (second, lines)
        return lines
    }
}
