/// A page of a list.
///
/// It may have fewer items than were asked for, none even, and still go on: a page costs a bounded
/// number of looks into an index, however rare what it is filtered for.
package struct ListPage<Item: Sendable, Position: Sendable>: Sendable {
    package let items: [Item]
    /// Where the list goes on; nil at its end.
    package let next: Position?

    package init(items: [Item], next: Position?) {
        self.items = items
        self.next = next
    }

    /// Of up to one item more than a page has, which tells whether there is a next one.
    package init(_ found: [Item], limit: Int, position: (Item) -> Position) {
        items = Array(found.prefix(limit))
        next = found.count > limit ? items.last.map(position) : nil
    }
}

/// How many items a list has, as far as they were counted.
package struct ListCount: Equatable, Sendable {
    package let number: UInt64
    /// Whether there are no more than that.
    package let isExact: Bool

    package init(number: UInt64, isExact: Bool) {
        self.number = number
        self.isExact = isExact
    }

    /// Of a list's first page, which is as long as is counted.
    package init(of page: ListPage<some Sendable, some Sendable>) {
        self.init(number: UInt64(page.items.count), isExact: page.next == nil)
    }
}
