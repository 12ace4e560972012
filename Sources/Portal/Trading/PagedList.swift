import Client
import Markup
import Primitives

/// One page of a node's list, with the links to its other pages and its export.
struct PagedList<Item: V1.Response>: Sendable {
    static var pageSize: Int { 50 }

    var items: [Item] = []
    var links = PageLinks()
    /// The node's complete list as CSV.
    var export: String?

    var isComplete: Bool { links == PageLinks() }

    /// Whether the whole list is empty, not only this page.
    var isEmpty: Bool { items.isEmpty && isComplete }

    /// - Parameter empty: the text for a list without any items.
    func table(_ caption: HTML, _ columns: [HTML.Column], _ rows: [[HTML]], empty: HTML) -> HTML {
        let text =
            links.next != nil
            ? tr("None on this page. The list continues on the next page.")
            : links.first != nil ? tr("There are no more.") : empty
        return HTML.table(caption, columns, rows, showsCaption: false, empty: text)
            + links.html
    }

    var exportButton: HTML {
        export.map { .linkButton($0, tr("Export CSV"), icon: .download) } ?? .empty
    }
}

/// The URL of a page with lists. Each list has a parameter of its own for its position.
struct ListLocation: Sendable {
    let path: String
    let values: FormValues
    /// The parameters that paging preserves.
    var filters: [String] = []

    func year(_ name: String) -> UInt32? {
        UInt32(values[name]).flatMap { (1970...9999).contains($0) ? $0 : nil }
    }

    /// - Parameters:
    ///   - requests: the most requests with which to fill a page of included items.
    ///   - isIncluded: a filter that the node does not offer.
    ///   - isLast: whether no included item can follow this one.
    func page<Item>(
        of list: ListResource<Item>, _ client: NodeClient, cursor name: String = "cursor",
        requests: Int = 1, where isIncluded: (Item) -> Bool = { _ in true },
        until isLast: (Item) -> Bool = { _ in false }
    ) async throws -> PagedList<Item> {
        let size = PagedList<Item>.pageSize
        var cursor = values.filled(name)
        var result = PagedList<Item>(
            export: list.spreadsheet.path)
        for request in 0..<requests {
            let page = try await client.page(
                list, after: cursor, limit: request == 0 ? size : V1.pageLimit)
            result.items += page.items.filter(isIncluded)
            cursor = page.items.contains(where: isLast) ? nil : page.next
            if cursor == nil || result.items.count >= size / 2 { break }
        }
        result.links = PageLinks(path, values, keeping: filters, parameter: name, next: cursor)
        return result
    }
}
