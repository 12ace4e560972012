package import Client
package import FormData
package import PortalCore
import Primitives

/// The URL of a page with lists. Each list has its own parameters for position and order.
package struct ListLocation: Sendable {
    package let path: PortalURL
    package let values: FormValues
    /// The parameters that paging and sorting preserve.
    package var filters: [String]
    package var pageSize: Int
    /// The node lists in one order only, so the portal reads a whole list to sort it. This bounds
    /// the requests for that.
    package var sortingRequests: Int

    package init(
        path: PortalURL, values: FormValues, filters: [String] = [], pageSize: Int = 50,
        sortingRequests: Int = 4
    ) {
        self.path = path
        self.values = values
        self.filters = filters
        self.pageSize = pageSize
        self.sortingRequests = sortingRequests
    }

    package func year(_ name: String) -> UInt32? {
        UInt32(values[name]).flatMap { (1970...9999).contains($0) ? $0 : nil }
    }

    /// A page in the order that the URL names, or else in the node's.
    package func page<Item: SortableItem>(
        of list: ListResource<Item>, _ client: NodeClient, cursor name: String = "cursor",
        requests: Int = 1, where isIncluded: ((Item) -> Bool)? = nil
    ) async throws -> PagedList<Item> {
        var sorting = sorting(cursor: name)
        var result = PagedList<Item>(export: list.spreadsheet.path, exportsMore: isIncluded != nil)
        if sorting.order == nil {
            result = try await unsortedPage(
                of: list, client, cursor: name, requests: requests, where: isIncluded)
        } else if let order = sorting.order, let all = try await all(list, client) {
            let items = order.sorted(all.filter(isIncluded ?? { _ in true }))
            // In a sorted list the cursor is an offset.
            let offset = min(max(0, Int(values[name]) ?? 0), items.count)
            result.items = Array(items[offset...].prefix(pageSize))
            result.links = PageLinks(
                path, values, keeping: filters + [sorting.name], parameter: name,
                next: offset + pageSize < items.count ? String(offset + pageSize) : nil)
        } else {
            sorting.exceededLimit = sortingRequests * V1.pageLimit
            result.links.first = sorting.url(nil)
        }
        result.sorting = sorting
        return result
    }

    package func sorting(cursor: String = "cursor") -> ListSorting {
        let name = cursor == "cursor" ? "sort" : cursor + "Sort"
        return ListSorting(
            path: path, filters: filters.map { ($0, values.filled($0)) }, name: name,
            order: ListOrder(values[name]))
    }

    /// - Parameters:
    ///   - requests: the most requests with which to fill a page of included items.
    ///   - isIncluded: a filter that the node does not offer.
    ///   - isLast: whether no included item can follow this one.
    package func unsortedPage<Item>(
        of list: ListResource<Item>, _ client: NodeClient, cursor name: String, requests: Int = 1,
        where isIncluded: ((Item) -> Bool)? = nil, until isLast: (Item) -> Bool = { _ in false }
    ) async throws -> PagedList<Item> {
        var cursor = values.filled(name)
        var result = PagedList<Item>(export: list.spreadsheet.path, exportsMore: isIncluded != nil)
        for request in 0..<requests {
            let page = try await client.page(
                list, after: cursor, limit: request == 0 ? pageSize : V1.pageLimit)
            result.items += page.items.filter(isIncluded ?? { _ in true })
            cursor = page.items.contains(where: isLast) ? nil : page.next
            if cursor == nil || result.items.count >= pageSize / 2 { break }
        }
        result.links = PageLinks(path, values, keeping: filters, parameter: name, next: cursor)
        return result
    }

    /// Nil if the list is too long to sort.
    private func all<Item>(_ list: ListResource<Item>, _ client: NodeClient) async throws -> [Item]?
    {
        var items: [Item] = []
        var cursor: String?
        for _ in 0..<sortingRequests {
            let page = try await client.page(list, after: cursor)
            items += page.items
            cursor = page.next
            if cursor == nil { return items }
        }
        return nil
    }
}
