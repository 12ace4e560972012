package import Client
package import Markup
package import PortalCore
import Primitives

/// One page of a node's list, with the links to its other pages, its orders and its export.
package struct PagedList<Item: V1.Response>: Sendable {
    package var items: [Item]
    package var links: PageLinks
    /// The node's complete list as CSV.
    package var export: String?
    /// Whether the page has a filter that the node, and so the export, lacks.
    package var exportsMore: Bool
    /// Nil for a list that cannot be sorted.
    package var sorting: ListSorting?

    package init(
        items: [Item] = [], links: PageLinks = PageLinks(), export: String? = nil,
        exportsMore: Bool = false, sorting: ListSorting? = nil
    ) {
        self.items = items
        self.links = links
        self.export = export
        self.exportsMore = exportsMore
        self.sorting = sorting
    }

    package var isComplete: Bool { links == PageLinks() }

    /// Whether the whole list is empty, not only this page.
    package var isEmpty: Bool { items.isEmpty && isComplete }

    /// - Parameter empty: the text for a list without any items.
    package func table(_ caption: HTML, _ columns: [HTML.Column], _ rows: [[HTML]], empty: HTML?)
        -> HTML
    {
        let text =
            sorting?.refusal
            ?? (links.next != nil
                ? tr("None on this page. The list continues on the next page.")
                : links.first != nil ? tr("There are no more.") : empty)
        return HTML.table(caption, columns, rows, showsCaption: false, empty: text) + links.html
    }

    /// A column whose heading sorts the list, or reverses it if it is sorted so already.
    package func column(_ column: HTML.Column, by key: ListOrder.Key) -> HTML.Column {
        guard let sorting, !isEmpty else { return column }
        let current = sorting.order.flatMap { $0.key == key ? $0.isDescending : nil }
        let descendsFirst = ![.name, .price].contains(key)
        return column.sorted(
            by: sorting.url(ListOrder(key: key, isDescending: current.map(!) ?? descendsFirst)),
            current.map { $0 ? .descending : .ascending })
    }

    /// The note on the node's own order, unless the user chose another.
    package var newestFirst: HTML { sorting?.order == nil ? tr("Newest first") : .empty }

    package func filterBar(_ path: PortalURL, _ fields: [HTML.FormField]) -> HTML {
        let order = sorting.flatMap { list in list.order.map { HTML.hidden(list.name, $0.text) } }
        return .filterBar(
            path, fields, kept: order ?? .empty, export: export, exportsMore: exportsMore)
    }

    package var exportButton: HTML {
        export.map { .linkButton($0, tr("Export CSV"), icon: .download) } ?? .empty
    }
}

/// The order of a list, and the URLs that change it.
package struct ListSorting: Sendable {
    let path: PortalURL
    package let filters: [(name: String, value: String?)]
    /// The parameter that holds the order.
    let name: String
    package let order: ListOrder?
    /// Set if the list has more rows than these, and was not sorted for that reason.
    var exceededLimit: Int?

    package func url(_ order: ListOrder?) -> String {
        path.with(filters + [(name, order?.text)]).text
    }

    var refusal: HTML? {
        exceededLimit.map {
            tr(
                """
                Only lists of up to {limit} rows can be sorted here. Narrow this one with a \
                filter, sort its export, or <a>show it unsorted</a>.
                """, ["limit": $0], link: url(nil))
        }
    }
}
