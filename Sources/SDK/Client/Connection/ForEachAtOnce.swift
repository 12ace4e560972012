/// Does some work for each of some items, a few at once, and ends at the first failure.
package func forEachAtOnce<Items: Sequence & Sendable>(
    _ items: Items, atMost width: Int = 8,
    _ body: @Sendable @escaping (Items.Element) async throws -> Void
) async throws where Items.Element: Sendable {
    try await withThrowingTaskGroup(of: Void.self) { group in
        var running = 0
        for item in items {
            if running == width {
                try await group.next()
                running -= 1
            }
            group.addTask { try await body(item) }
            running += 1
        }
        try await group.waitForAll()
    }
}
