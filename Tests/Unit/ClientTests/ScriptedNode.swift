import Client
import Foundation
import Primitives
import Synchronization

/// A transport that responds from a closure and counts its requests.
final class ScriptedNode: NodeTransport {
    typealias Script =
        @Sendable (_ path: String, _ query: [String: String]) throws -> (UInt, CanonicalJSON)

    private let script: Script
    private let count = Mutex(0)

    init(_ script: @escaping Script) { self.script = script }

    var client: NodeClient { NodeClient(transport: self) }
    var requests: Int { count.withLock { $0 } }

    func send(_ request: NodeRequest) throws -> NodeClient.Answer {
        count.withLock { $0 += 1 }
        let items = URLComponents(string: request.url.absoluteString)?.queryItems ?? []
        let query = Dictionary(uniqueKeysWithValues: items.map { ($0.name, $0.value ?? "") })
        let (status, body) = try script(request.url.path, query)
        return NodeClient.Answer(status: status, bytes: body.canonicalBytes)
    }
}
