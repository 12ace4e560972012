import Gateway
import HTTPTypes
import Hummingbird
import Localization
import NIOCore
import Synchronization

/// Answers that never change, ready to be sent: those that were asked for lately.
///
/// What is final is the same for ever, so its bytes, its tag and its head need to be made once.
final class ReadyAnswers: Sendable {
    private struct Ready {
        let headers: HTTPFields
        /// The same with the status, as they are sent.
        let lines: ByteBuffer
        let tag: String
        let body: ByteBuffer
        /// Only what the program brings along has one, so that there are few.
        let file: BodyFile?
    }

    private struct State {
        /// By key: those that were asked for since the last change of the two, and those before.
        var new: [String: Ready] = [:]
        var old: [String: Ready] = [:]
        /// Bytes of ``new``.
        var bytes = 0
    }

    /// What is sent of one.
    struct Reply {
        let head: HTTPResponse
        /// The same as HTTP/1.1 has it, without the empty line that ends it.
        let lines: ByteBuffer
        /// Nil where the client has it already.
        let body: ByteBuffer?
        /// The same bytes.
        var file: BodyFile?
        /// Fields of this one request.
        var ownFields: HTTPFields?

        var response: Response {
            var response = Response(
                status: head.status, body: body.map { ResponseBody(byteBuffer: $0) } ?? .init())
            response.headers = head.headerFields
            return response
        }
    }

    private let halfBytes: Int
    private let lastingPaths: Set<String>
    private let state = Mutex(State())

    /// - Parameters:
    ///   - bytes: how much may be kept.
    ///   - lastingPaths: where the answer is a part of the program.
    init(bytes: Int, lastingPaths: Set<String>) {
        halfBytes = bytes / 2
        self.lastingPaths = lastingPaths
    }

    /// The answer to a request, if it is ready.
    func reply(to request: HTTPRequest) -> Reply? {
        guard request.method == .get, let path = request.path else { return nil }
        let key = key(of: request, at: path)
        let found = state.withLock { state -> Ready? in
            if let ready = state.new[key] { return ready }
            guard let ready = state.old.removeValue(forKey: key) else { return nil }
            keep(ready, key, in: &state)
            return ready
        }
        guard let found else { return nil }
        guard !EntityTag.matches(request.headerFields[.ifNoneMatch], found.tag) else {
            var headers = found.headers
            headers[.contentType] = nil
            headers[.contentLength] = nil
            let head = HTTPResponse(status: .notModified, headerFields: headers)
            return Reply(head: head, lines: ByteBuffer(linesOf: head), body: nil)
        }
        return Reply(
            head: HTTPResponse(status: .ok, headerFields: found.headers), lines: found.lines,
            body: found.body, file: found.file)
    }

    /// The program's own pages are cached once for each language. No path contains a space.
    private func key(of request: HTTPRequest, at path: String) -> String {
        guard lastingPaths.contains(path) else { return path }
        let fields = request.headerFields
        let choice = LanguageChoice(
            query: nil, cookies: fields[values: .cookie], acceptLanguage: fields[.acceptLanguage])
        return "\(path) \(choice.language.code)"
    }

    /// Whether an answer is the same as long as this process runs: what is final in any network,
    /// the log of this one, and what the program brings along.
    private func isFinal(_ response: Response, at path: String) -> Bool {
        switch response.headers[.cacheControl] {
        case Answer.Lifetime.final.rawValue: true
        case Answer.Lifetime.numbered.rawValue where path.hasPrefix("/log/"): true
        default: lastingPaths.contains(path)
        }
    }

    /// Keeps an answer if it is final, and gives it back.
    func keeping(_ response: Response, to request: Request) async throws -> Response {
        guard request.method == .get, response.status == .ok, let path = request.head.path,
            isFinal(response, at: path),
            response.headers[.vary] == nil || lastingPaths.contains(path),
            let tag = response.headers[.eTag], let length = response.body.contentLength,
            length <= halfBytes / 8
        else { return response }
        let collected = CollectedBody()
        try await response.body.write(collected)
        let body = collected.bytes
        let file = lastingPaths.contains(path) ? BodyFile(body) : nil
        var headers = response.headers
        headers[.contentLength] = String(body.readableBytes)
        let lines = ByteBuffer(linesOf: HTTPResponse(status: .ok, headerFields: headers))
        let ready = Ready(headers: headers, lines: lines, tag: tag, body: body, file: file)
        let key = key(of: request.head, at: path)
        state.withLock { keep(ready, key, in: &$0) }
        var response = response
        response.body = ResponseBody(byteBuffer: body)
        return response
    }

    private func keep(_ ready: Ready, _ key: String, in state: inout State) {
        // One thing has many addresses, and a client chooses how long. What else an answer takes is
        // counted as a KiB.
        let size = ready.body.readableBytes + ready.lines.capacity + key.utf8.count + 1_024
        if state.bytes + size > halfBytes {
            (state.old, state.new, state.bytes) = (state.new, [:], 0)
        }
        guard state.new.updateValue(ready, forKey: key) == nil else { return }
        state.bytes += size
    }
}

extension ByteBuffer {
    /// The status line and the fields (RFC 9112 §4, §5).
    fileprivate init(linesOf head: HTTPResponse) {
        self.init(string: "HTTP/1.1 \(head.status.code) \(head.status.reasonPhrase)\r\n")
        writeLines(head.headerFields)
    }

    /// An `HTTPField` never has the end of a line in it.
    mutating func writeLines(_ fields: HTTPFields) {
        for field in fields {
            writeString(field.name.rawName)
            writeStaticString(": ")
            field.withUnsafeBytesOfValue { _ = writeBytes($0) }
            writeStaticString("\r\n")
        }
    }
}

/// Takes a body's bytes instead of a connection.
private final class CollectedBody: ResponseBodyWriter {
    private(set) var bytes = ByteBuffer()

    func write(_ buffer: ByteBuffer) async throws { bytes.writeImmutableBuffer(buffer) }

    func finish(_ trailingHeaders: HTTPFields?) async throws {}
}
