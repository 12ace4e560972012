import LedgerSchema

/// A list as its route sees it, page by page: where it goes on is text.
struct ListSource<Item: Sendable>: Sendable {
    /// What its cursors are of.
    let name: String
    /// The page behind a position, with so many items at most; one without items may go on.
    ///
    /// - Throws: ``Problem`` for a position that is none of this list; what fetching throws.
    let page: @Sendable (String?, Int) async throws -> ListPage<Item, String>

    func map<Other>(_ transform: @escaping @Sendable (Item) -> Other) -> ListSource<Other> {
        ListSource<Other>(name: name) { text, limit in
            let found = try await page(text, limit)
            return ListPage(items: found.items.map(transform), next: found.next)
        }
    }
}

extension ListSource {
    /// A list as the catalogue describes it.
    init(
        fetch:
            @escaping @Sendable (Item.Position?, Int) async throws -> ListPage<Item, Item.Position>
    ) where Item: Listed {
        self.init(name: Item.list.name) { text, limit in
            let page = try await fetch(try Self.position(text, Item.position(_:)), limit)
            return ListPage(items: page.items, next: page.next.map(Item.text(of:)))
        }
    }

    /// A list that is asked for one item more than a page has, which tells whether there is a next
    /// page.
    init<Position>(
        _ name: String, _ form: CursorForm<Position>,
        by position: @escaping @Sendable (Item) -> Position,
        fetch: @escaping @Sendable (Position?, Int) async throws -> [Item]
    ) {
        self.init(name: name) { text, limit in
            let found = try await fetch(try Self.position(text, form.read), limit + 1)
            return ListPage(found, limit: limit) { form.write(position($0)) }
        }
    }

    /// A list that is short enough to be fetched whole.
    init<Position: Comparable>(
        _ name: String, _ form: CursorForm<Position>,
        by position: @escaping @Sendable (Item) -> Position,
        isDescending: Bool,
        all: @escaping @Sendable () async throws -> [Item]
    ) {
        self.init(name, form, by: position) { last, _ in
            try await all().filter { item in
                last.map { isDescending ? position(item) < $0 : position(item) > $0 } ?? true
            }
        }
    }

    /// The records of some ids in their order, without unknown ones.
    ///
    /// - Parameter budget: a page ends early once the costs of its records reach this.
    static func lookup<ID: Sendable>(
        _ name: String, _ ids: [ID], budget: Int,
        find: @escaping @Sendable (ID) async throws -> (item: Item?, cost: Int)
    ) -> Self {
        Self(name: name) { text, limit in
            var index = try position(text, TextForm.within(0...ids.count).read) ?? 0
            var (items, spent) = ([Item](), 0)
            while index < ids.count, items.count < limit, spent < budget {
                let (item, cost) = try await find(ids[index])
                if let item { items.append(item) }
                spent += cost
                index += 1
            }
            return ListPage(items: items, next: index < ids.count ? String(index) : nil)
        }
    }

    private static func position<Position>(
        _ text: String?, _ read: (String) -> Position?
    ) throws -> Position? {
        try text.map { text in
            guard let position = read(text) else {
                throw Problem.badParameter("cursor", wanted: RequestParameters.cursorText)
            }
            return position
        }
    }
}
