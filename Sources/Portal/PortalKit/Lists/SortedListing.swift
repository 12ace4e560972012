import Client
package import FormData
package import Markup
package import PortalCore

/// The filters, order and page of a counted list, as its URL holds them.
package struct SortedListing<Sort: RawRepresentable<String> & Equatable & Sendable>: Sendable {
    private static var lastPage: Int { 1_000_000 }

    package let path: PortalURL
    package let pageSize: Int
    package private(set) var sort: Sort
    package private(set) var isDescending: Bool
    private var page: Int
    private let filters: [(name: String, value: String?)]

    /// - Parameter order: applies if the URL names none.
    package init(
        _ path: PortalURL, _ values: FormValues, filters names: [String], pageSize: Int,
        order: (sort: Sort, isDescending: Bool)
    ) {
        self.path = path
        self.pageSize = pageSize
        filters = names.map { ($0, values.filled($0)) }
        (sort, isDescending) =
            Sort(rawValue: values["sort"]).map { ($0, values["order"] == "descending") } ?? order
        page = min(max(1, Int(values["page"]) ?? 1), Self.lastPage)
    }

    package subscript(filter: String) -> String { filters.first { $0.name == filter }?.value ?? "" }

    package var isFiltered: Bool { filters.contains { $0.value != nil } }
    package var offset: Int { (page - 1) * pageSize }
    private var order: HTML.Column.Order { isDescending ? .descending : .ascending }

    /// A column whose heading sorts the list, or reverses it if it is sorted so already.
    package func column(_ column: HTML.Column, by key: Sort, descendsFirst: Bool = true)
        -> HTML.Column
    {
        var next = self
        next.sort = key
        next.isDescending = key == sort ? !isDescending : descendsFirst
        return column.sorted(by: next.url(path), key == sort ? order : nil)
    }

    package func filterBar(_ fields: [HTML.FormField]) -> HTML {
        let filled = fields.map { field in
            var field = field
            field.value = self[field.name]
            return field
        }
        return .filterBar(
            path, filled, kept: .hidden("sort", sort.rawValue) + .hidden("order", order.rawValue),
            export: url(path.csv))
    }

    package func pager(total: Int) -> HTML {
        guard offset < total else { return .pager(first: page > 1 ? url(path) : nil, next: nil) }
        let end = min(total, offset + pageSize)
        return .pager(
            shown: (offset..<end, total), previous: page > 1 ? url(path, page: page - 1) : nil,
            next: end < total ? url(path, page: page + 1) : nil)
    }

    /// For the first rows on another page, whose page size differs from the list's own.
    package func excerptPager(total: Int) -> HTML {
        .pager(
            shown: (0..<min(total, pageSize), total), all: total > pageSize ? url(path) : nil,
            next: nil)
    }

    private func url(_ path: PortalURL, page: Int? = nil) -> String {
        let position: [(String, String?)] = [
            ("sort", sort.rawValue), ("order", order.rawValue), ("page", page.map(String.init)),
        ]
        return path.with(filters.map { ($0.name, $0.value) } + position).text
    }
}
