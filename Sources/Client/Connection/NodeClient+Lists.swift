package import Primitives

/// Lists of the public endpoint.
extension NodeClient {
    /// All items of a list that is known to be short, or the first ones.
    package func all(_ path: String, limit: Int = .max) async throws -> [CanonicalJSON] {
        var items: [CanonicalJSON] = []
        try await forEach(path) { item in
            items.append(item)
            return items.count < limit
        }
        return items
    }

    /// All items of a list; nil if the node is too old for its route or one of its parameters.
    func allIfSupported(_ path: String) async throws -> [CanonicalJSON]? {
        let mark = path.contains("?") ? "&" : "?"
        let answer = try await send(.get, "\(publicURL)\(path)\(mark)limit=200")
        if [400, 404].contains(answer.status) { return nil }
        guard answer.status == 200 else { throw failure(answer, path) }
        let page = try NodeClient.json(answer.bytes, path)
        return page["next"]?.string == nil ? page["items"]?.array ?? [] : try await all(path)
    }

    /// A resource as JSON; nil if there is none.
    package func jsonIfPresent(_ path: String) async throws -> CanonicalJSON? {
        try await find(path).map { try NodeClient.json($0, path) }
    }

    /// Follows a list from page to page.
    ///
    /// - Parameter body: whether to go on.
    package func forEach(
        _ path: String, atMost limit: UInt? = nil, _ body: (CanonicalJSON) throws -> Bool
    ) async throws {
        let mark = path.contains("?") ? "&" : "?"
        let first = "\(path)\(mark)limit=\(max(50, min(limit ?? 200, 200)))"
        var next: String? = first
        while let page = next {
            let answer = try await json(page)
            for item in answer["items"]?.array ?? [] where try !body(item) { return }
            next = answer["next"]?.string.map { "\(first)&cursor=\($0)" }
        }
    }
}
