import Catalogue
import Foundation
import Ledger
import Markup
import Primitives
import SwiftProtobuf
import Wire

/// A page of a list while it is put together: its filters as they are read, then its parts.
///
/// A filter that is read is also a field of the form, so that none can be left out of either.
struct ListView {
    private let asked: PageRequest
    private let path: String
    private let title: String
    private let nouns: (one: String, many: String)
    var heading: HTML
    /// What has to be known to read the list.
    var note = HTML.empty
    /// Leads to other lists.
    var neighbours = HTML.empty
    /// What is said behind the last page.
    var end = HTML.empty
    /// The verb that tells the same, with the same filters.
    var verb = ""
    private var fields: [FilterField] = []
    private var positions: Set<String> = []
    /// Whether this is not the first page.
    private(set) var isLater = false
    /// The first filter that cannot be read; told when all are known, with the form.
    private var problem: BadFilter?

    init(_ asked: PageRequest, _ path: String, _ title: String, one: String, many: String) {
        self.asked = asked
        self.path = path
        self.title = title
        nouns = (one, many)
        heading = HTML(title)
    }

    // MARK: Filters

    /// Reads a filter, nil where it is not set.
    private mutating func field<Value>(
        _ name: String, _ label: String, _ control: FilterField.Control, wanted: String,
        _ read: (String) -> Value?
    ) -> Value? {
        let text = asked.parameter(name)
        fields.append(FilterField(name: name, label: label, control: control, text: text ?? ""))
        guard let text else { return nil }
        if let value = read(text) { return value }
        problem = problem ?? BadFilter(name: label, text: text, wanted: wanted, list: path)
        return nil
    }

    /// What is wanted, by the filters that the list has.
    mutating func query<Item: Listed>(_ type: Item.Type) -> ListQuery<Item> {
        var query = ListQuery<Item>()
        for filter in Item.list.filters {
            let domain = filter.domain
            query[filter.facet] = field(
                filter.name, filter.label, .domain(domain), wanted: domain.wanted
            ) { text in
                domain.read(domain.written(text))
            }
        }
        return query
    }

    mutating func month(_ name: String, _ label: String) -> CivilMonth? {
        field(name, label, .month, wanted: "a month, such as 2021-11") { text in
            let parts = text.split(separator: "-", omittingEmptySubsequences: false)
            guard parts.count == 2, parts[0].count == 4, parts[1].count == 2,
                let day = Int(parts[0]).flatMap({ year in
                    Int(parts[1]).flatMap { CivilDay(year: year, month: $0, day: 1) }
                })
            else { return nil }
            return CivilMonth(day.start)
        }
    }

    // MARK: Where the page is

    mutating func number(_ name: String) throws -> UInt64? {
        try position(name, "a number") { UInt64(decimal: $0) }
    }

    mutating func position<Position>(
        _ name: String, _ wanted: String, _ read: (String) -> Position?
    ) throws -> Position? {
        positions.insert(name)
        try asked.refuseOthers(than: positions.union(fields.map(\.name)), of: path)
        if var problem {
            problem.form = form
            throw problem
        }
        guard let text = asked.parameter(name) else { return nil }
        guard let position = read(text) else {
            throw BadFilter(name: name, text: text, wanted: wanted, list: path)
        }
        isLater = true
        return position
    }

    // MARK: The page

    /// - Parameters:
    ///   - count: nil where nothing was counted.
    ///   - next: the parameter of the next page's place, and its text.
    func page<Item, Position, Text: CustomStringConvertible>(
        _ table: HTML, _ found: ListPage<Item, Position>, count: ListCount?,
        next: (name: String, text: (Position) -> Text)
    ) -> Page {
        let isEmpty = found.items.isEmpty && found.next == nil
        // An empty list cannot be narrowed down.
        let hasNothing = isEmpty && !isLater && filters.isEmpty
        let rest = found.next.map { more($0, next, isEmpty: found.items.isEmpty) } ?? end
        return Page(
            title: title, heading: heading,
            body: """
                \(hasNothing ? .empty : count.map { counted($0) } ?? .empty)\
                \(note.isEmpty ? .empty : "<p>\(note)</p>\n")\(neighbours)\
                \(hasNothing ? .empty : folded)\
                \(isEmpty ? nothing : "<div class=\"card\">\(table)</div>\n")\(rest)\
                \(isEmpty ? .empty : download)
                """,
            json: Self.address("/v1" + path, filters), path: Self.address(path, filters + place),
            commands: verb.isEmpty ? [] : [command])
    }

    /// The verb with the filters that are set.
    private var command: String {
        let set = fields.filter { !$0.text.isEmpty }
        return ([verb] + set.map(\.option)).joined(separator: " ")
    }

    /// Where in the list the page is.
    private var place: [(name: String, value: String)] {
        positions.sorted().compactMap { name in asked.parameter(name).map { (name, $0) } }
    }

    /// The filters that are set, as JSON has them.
    private var filters: [(name: String, value: String)] {
        fields.filter { !$0.text.isEmpty }.map { ($0.name, $0.value) }
    }

    /// The form, open where it is in use.
    private var folded: HTML {
        guard !fields.isEmpty else { return .empty }
        return """
            <details class="filters screen"\(filters.isEmpty ? .empty : " open")>\
            <summary>Filter this list</summary>
            \(form)</details>

            """
    }

    private var form: HTML {
        guard !fields.isEmpty else { return .empty }
        let clear: HTML =
            filters.isEmpty ? .empty : " <a href=\"\(path)\">Show all</a>"
        return """
            <form class="filter" action="\(path)" method="get" aria-label="Filter">
            \(fields.map(\.html))<div><button type="submit">Filter</button>\(clear)</div>
            </form>

            """
    }

    private func counted(_ count: ListCount) -> HTML {
        let noun = count.number == 1 ? nouns.one : nouns.many
        let number = Digits.grouped(count.number)
        let limit = UInt64(ListPages.countLimit)
        let text =
            count.isExact
            ? "\(number) \(noun)"
            : count.number >= limit ? "More than \(number) \(noun)" : "At least \(number) \(noun)"
        return
            "<p class=\"lead count\">\(text)\(filters.isEmpty ? "" : " with these filters").</p>\n"
    }

    private var nothing: HTML {
        let (isFiltered, first) = (!filters.isEmpty, Self.address(path, filters))
        let text: HTML =
            isLater
            ? "The list ends here. <a href=\"\(first)\">Back to the start</a>"
            : isFiltered
                ? "No \(nouns.many) match. <a href=\"\(path)\">Show all</a>"
                : "There are no \(nouns.many) yet."
        return "<p class=\"empty\">\(text)</p>\n"
    }

    private func more<Position, Text: CustomStringConvertible>(
        _ position: Position, _ next: (name: String, text: (Position) -> Text), isEmpty: Bool
    ) -> HTML {
        let target = Self.address(
            path, filters + [(next.name, next.text(position).description)])
        let hint: HTML =
            isEmpty ? "<p>No match so far. The search continues on the next page.</p>\n" : .empty
        return """
            \(hint)<p class="next screen"><a rel="next" href="\(target)">Next page</a></p>

            """
    }

    private var download: HTML {
        HTML.download("/v1" + path, "Download the whole list as CSV", filters: filters) + "\n"
    }

    static func address(_ path: String, _ pairs: [(name: String, value: String)]) -> String {
        guard !pairs.isEmpty else { return path }
        return path + "?"
            + pairs.map { name, value in
                let text = value.addingPercentEncoding(withAllowedCharacters: .alphanumerics)
                return "\(name)=\(text ?? "")"
            }.joined(separator: "&")
    }
}
