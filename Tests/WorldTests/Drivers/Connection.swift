import Foundation

/// A blocking HTTP/1.1 connection on loopback, for messages that state their length.
final class Connection {
    struct Message {
        /// The first line and the header fields, without the empty line after them.
        var head: String
        var body = Data()

        var status: Int { Int(head.dropFirst("HTTP/1.1 ".count).prefix(3)) ?? 0 }
        var text: String { String(decoding: body, as: UTF8.self) }

        static func request(
            _ method: String, _ path: String, _ fields: [String] = [], _ body: String = ""
        ) -> Message {
            let lines = [
                "\(method) \(path) HTTP/1.1", "Host: 127.0.0.1",
                "Content-Length: \(body.utf8.count)",
            ]
            return Message(head: (lines + fields).joined(separator: "\r\n"), body: Data(body.utf8))
        }

        /// The values of a header field, whose name is given in lower case.
        func fields(_ name: String) -> [String] {
            head.components(separatedBy: "\r\n").filter { $0.lowercased().hasPrefix(name + ": ") }
                .map { String($0.dropFirst(name.count + 2)) }
        }
    }

    private static let separator = Data("\r\n\r\n".utf8)
    private let descriptor: Int32
    private var unread = Data()

    /// Takes over an accepted socket.
    init(descriptor: Int32) { self.descriptor = descriptor }

    init(port: Int) throws {
        descriptor = try Self.socket(port: port, connect)
    }

    deinit { close(descriptor) }

    /// Opens a socket and connects or binds it to a port of 127.0.0.1.
    static func socket(
        port: Int, _ attach: (Int32, UnsafePointer<sockaddr>, socklen_t) -> Int32
    ) throws -> Int32 {
        let descriptor = Glibc.socket(
            AF_INET, Int32(SOCK_STREAM.rawValue | SOCK_CLOEXEC.rawValue), 0)
        var address = sockaddr_in()
        address.sin_family = sa_family_t(AF_INET)
        address.sin_port = UInt16(port).bigEndian
        address.sin_addr.s_addr = INADDR_LOOPBACK.bigEndian
        let result = withUnsafePointer(to: address) {
            $0.withMemoryRebound(to: sockaddr.self, capacity: 1) {
                attach(descriptor, $0, socklen_t(MemoryLayout<sockaddr_in>.size))
            }
        }
        guard result == 0 else {
            let failure = WorldError("port \(port): error \(errno)")
            close(descriptor)
            throw failure
        }
        return descriptor
    }

    /// Sends one request on a connection of its own.
    static func exchange(_ request: Message, port: Int) throws -> Message {
        let connection = try Connection(port: port)
        try connection.send(request)
        return try connection.receive()
    }

    func get(_ path: String) throws -> Message {
        try send(Message(head: "GET \(path) HTTP/1.1\r\nHost: 127.0.0.1"))
        return try receive()
    }

    func send(_ message: Message) throws {
        var rest = Data(message.head.utf8) + Self.separator + message.body
        while !rest.isEmpty {
            let count = rest.withUnsafeBytes {
                Glibc.send(descriptor, $0.baseAddress, $0.count, Int32(MSG_NOSIGNAL))
            }
            guard count > 0 || errno == EINTR else { throw WorldError("send: error \(errno)") }
            rest = rest.dropFirst(max(count, 0))
        }
    }

    func receive() throws -> Message {
        while true {
            guard let end = unread.range(of: Self.separator) else {
                try readMore()
                continue
            }
            let head = String(decoding: unread[..<end.lowerBound], as: UTF8.self)
            let field = head.lowercased().components(separatedBy: "\r\ncontent-length: ")
                .dropFirst()
            let length = field.first.flatMap { Int($0.prefix(while: \.isNumber)) } ?? 0
            unread = Data(unread[end.upperBound...])
            while unread.count < length { try readMore() }
            defer { unread = Data(unread.dropFirst(length)) }
            return Message(head: head, body: Data(unread.prefix(length)))
        }
    }

    private func readMore() throws {
        try withUnsafeTemporaryAllocation(byteCount: 65_536, alignment: 1) { buffer in
            let count = recv(descriptor, buffer.baseAddress, buffer.count, 0)
            if count < 0, errno == EINTR { return }
            guard count > 0 else { throw WorldError("the connection was closed") }
            unread.append(contentsOf: buffer.prefix(count))
        }
    }
}
