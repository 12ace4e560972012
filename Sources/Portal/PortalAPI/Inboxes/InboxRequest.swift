import FormData
import Hummingbird
import NIOCore
import PortalImports
import Primitives

/// A request with a valid secret of an inbox.
struct InboxRequest: Sendable {
    let http: Request
    let query: FormValues
    let storage: InboxStorage
    /// Large bodies are parsed one at a time.
    let parsing: AsyncLock

    func readBody(upTo limit: Int, _ take: ([UInt8]) async throws -> Void) async throws {
        var count: Int = 0
        for try await chunk in http.body {
            count += chunk.readableBytes
            guard count <= limit else { throw InboxResponse.tooLarge(limit) }
            try await take(Array(buffer: chunk))
        }
    }
}
