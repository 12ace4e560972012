import Client
import Foundation
package import HTTPTypes
package import Hummingbird
import Localization
import Markup
import NIOCore

/// A file that a page or a token route sends to be saved.
package struct Download: Sendable {
    /// Takes the next part of a file.
    package typealias Sink = ([UInt8]) async throws -> Void

    private enum Content {
        case bytes([UInt8])
        case file(FileHandle)
        case computed(@Sendable (Sink) async throws -> Void)
    }

    private let content: Content
    private let name: String

    package init(_ bytes: [UInt8], name: String) {
        content = .bytes(bytes)
        self.name = name
    }

    /// Streams a file of any size from the disk.
    init(_ file: FileHandle, name: String) {
        content = .file(file)
        self.name = name
    }

    /// Sends a file while it is computed. A failure cuts the connection.
    package init(name: String, _ write: @escaping @Sendable (Sink) async throws -> Void) {
        content = .computed(write)
        self.name = name
    }

    private var contentType: String {
        if name.hasSuffix(".xlsx") {
            return "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet"
        }
        return name.hasSuffix(".csv") ? "text/csv; charset=utf-8" : "application/octet-stream"
    }

    package func response(headers common: HTTPFields = .portal) -> Response {
        var headers: HTTPFields = common
        headers[.contentType] = contentType
        headers[.contentDisposition] = "attachment; filename=\"\(name)\""
        return Response(status: .ok, headers: headers, body: body)
    }

    private var body: ResponseBody {
        switch content {
        case .bytes(let bytes): ResponseBody(byteBuffer: ByteBuffer(bytes: bytes))
        case .computed(let write):
            ResponseBody { writer in
                try await write { try await writer.write(ByteBuffer(bytes: $0)) }
                try await writer.finish(nil)
            }
        case .file(let file):
            ResponseBody { writer in
                while let chunk = try file.read(upToCount: 64 * 1_024), !chunk.isEmpty {
                    try await writer.write(ByteBuffer(bytes: chunk))
                }
                try await writer.finish(nil)
            }
        }
    }
}

extension HTTPFields {
    /// The headers of every page and download.
    package static var portal: HTTPFields {
        var headers: HTTPFields = HTTPFields()
        headers[.contentSecurityPolicy] = PageScript.contentSecurityPolicy
        headers[.xContentTypeOptions] = "nosniff"
        headers[.cacheControl] = "no-store"
        headers[.setCookie] = LanguageChoice.current.cookie
        // With `no-referrer` browsers would say `Origin: null` of a form.
        if let name = HTTPField.Name("Referrer-Policy") { headers[name] = "same-origin" }
        return headers
    }
}

extension UnreadableDocument {
    package var httpStatus: HTTPResponse.Status {
        if isLost { return .gone }
        return status == .forbidden
            ? .forbidden : status == .unavailable ? .serviceUnavailable : .notFound
    }
}
