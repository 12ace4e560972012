import Client
import Primitives
import Synchronization

/// Caches the summaries of entries' readings, which never change.
final class ReadSummaries: Sendable {
    private static let limit = 10_000

    private let client: NodeClient
    private let cache = Mutex<[LogIndex: V1.ReadSummary]>([:])

    init(_ client: NodeClient) { self.client = client }

    /// Omits entries that are older than the node's history.
    func of(_ entries: [LogIndex]) async throws -> [LogIndex: V1.ReadSummary] {
        var found: [LogIndex: V1.ReadSummary] = [:]
        for entry in entries { found[entry] = cache.withLock { $0[entry] } }
        let missing = entries.filter { found[$0] == nil }
        guard !missing.isEmpty else { return found }
        for summary in try await client.all(.readSummaries(of: missing)) {
            found[summary.entry] = summary
            cache.withLock { cache in
                if cache.count >= ReadSummaries.limit { cache = [:] }
                cache[summary.entry] = summary
            }
        }
        return found
    }
}
