/// Fetches something for each item, a few requests ahead, and hands the results over in order.
package func forEachAhead<Item: Sendable, Value: Sendable>(
    _ items: [Item], atMost width: Int = 6,
    fetch: @Sendable @escaping (Item) async throws -> Value,
    take: (Item, Value) async throws -> Void
) async throws {
    try await withThrowingTaskGroup(of: (Int, Value).self) { group in
        var (fetched, started) = ([Int: Value](), 0)
        for (place, item) in items.enumerated() {
            while started < min(place + width, items.count) {
                group.addTask { [started] in (started, try await fetch(items[started])) }
                started += 1
            }
            while fetched[place] == nil, let (done, value) = try await group.next() {
                fetched[done] = value
            }
            if let value = fetched.removeValue(forKey: place) { try await take(item, value) }
            WorkProgress.current?.report(place + 1, of: items.count)
        }
    }
}

extension Sequence {
    /// Consecutive groups whose weight is within a limit. A heavier element is a group by itself.
    package func batched(upTo limit: Int, weight: (Element) -> Int = { _ in 1 }) -> [[Element]] {
        var groups: [[Element]] = []
        var room = 0
        for element in self {
            if groups.isEmpty || weight(element) > room {
                groups.append([])
                room = limit
            }
            groups[groups.count - 1].append(element)
            room -= weight(element)
        }
        return groups
    }
}
