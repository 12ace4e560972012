import Foundation
import Ledger
import LedgerSchema
import Localization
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
    private let title: Phrase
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

    init(_ asked: PageRequest, _ path: String, _ title: Phrase) {
        self.asked = asked
        self.path = path
        self.title = title
        heading = HTML(title)
    }

    // MARK: Filters

    /// Reads a filter, nil where it is not set.
    private mutating func field<Value>(
        _ name: String, _ label: String, _ control: FilterField.Control, advice: Phrase,
        optionName: String? = nil, _ read: (String) -> Value?
    ) -> Value? {
        let text = asked.parameter(name)
        fields.append(
            FilterField(
                name: name, optionName: optionName ?? name, label: label, control: control,
                text: text ?? ""))
        guard let text else { return nil }
        if let value = read(text) { return value }
        problem = problem ?? BadFilter(label: HTML(label), text: text, advice: advice, list: path)
        return nil
    }

    /// What is wanted, by the filters that the list has.
    mutating func query<Item: Listed>(_ type: Item.Type) -> ListQuery<Item> {
        var query = ListQuery<Item>()
        for filter in Item.list.filters {
            let domain = filter.domain
            query[filter.facet] = field(
                filter.name, filter.label, .domain(domain), advice: domain.advice,
                optionName: filter.optionName
            ) { text in
                domain.read(domain.written(text))
            }
        }
        return query
    }

    mutating func month(_ name: String, _ label: String) -> CivilMonth? {
        field(name, label, .month, advice: Phrase("Enter a month, such as 2021-11.")) { text in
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
        try position(name) { UInt64(decimal: $0) }
    }

    mutating func position<Position>(
        _ name: String, _ read: (String) -> Position?
    ) throws -> Position? {
        positions.insert(name)
        try asked.refuseOthers(than: positions.union(fields.map(\.name)), of: path)
        if var problem {
            problem.form = form
            throw problem
        }
        guard let text = asked.parameter(name) else { return nil }
        guard let position = read(text) else {
            throw BadFilter(
                label: .code(name), text: text, advice: Phrase("Start again from the first page."),
                list: path)
        }
        isLater = true
        return position
    }

    // MARK: The page

    /// - Parameters:
    ///   - count: nil where nothing was counted.
    ///   - next: the parameter of the next page's place, and its text.
    func page<Item, Position, Text: CustomStringConvertible>(
        _ table: HTML, _ found: ListPage<Item, Position>, count: (value: ListCount, items: Phrase)?,
        next: (name: String, text: (Position) -> Text)
    ) -> Page {
        let isEmpty = found.items.isEmpty && found.next == nil
        // An empty list cannot be narrowed down.
        let hasNothing = isEmpty && !isLater && filters.isEmpty
        let rest = found.next.map { more($0, next, isEmpty: found.items.isEmpty) } ?? end
        return Page(
            title: title, heading: heading,
            body: """
                \(hasNothing ? .empty : count.map { counted($0.value, $0.items) } ?? .empty)\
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
            <summary>\(tr("Filter this list"))</summary>
            \(form)</details>

            """
    }

    private var form: HTML {
        guard !fields.isEmpty else { return .empty }
        let clear: HTML =
            filters.isEmpty ? .empty : " <a href=\"\(path)\">\(tr("Show all"))</a>"
        return """
            <form class="filter" action="\(path)" method="get" aria-label="\(tr("Filter"))">
            \(fields.map(\.html))<div><button type="submit">\(tr("Filter"))</button>\(clear)</div>
            </form>

            """
    }

    private func counted(_ count: ListCount, _ items: Phrase) -> HTML {
        let amount =
            count.isExact
            ? HTML(items)
            : count.number >= ListPages.countLimit
                ? tr("More than {items}", ["items": items])
                : tr("At least {items}", ["items": items])
        let text =
            filters.isEmpty ? amount + "." : tr("{items} with these filters.", ["items": amount])
        return "<p class=\"lead count\">\(text)</p>\n"
    }

    private var nothing: HTML {
        let (isFiltered, first) = (!filters.isEmpty, Self.address(path, filters))
        let text: HTML =
            isLater
            ? tr("The list ends here. <a>Back to the start</a>", link: first)
            : isFiltered
                ? tr("Nothing matches these filters. <a>Show all</a>", link: path)
                : tr("This list is still empty.")
        return "<p class=\"empty\">\(text)</p>\n"
    }

    private func more<Position, Text: CustomStringConvertible>(
        _ position: Position, _ next: (name: String, text: (Position) -> Text), isEmpty: Bool
    ) -> HTML {
        let target = Self.address(
            path, filters + [(next.name, next.text(position).description)])
        let hint: HTML =
            isEmpty
            ? HTML.paragraph(tr("No match so far. The search continues on the next page.")) : .empty
        return """
            \(hint)<p class="next screen"><a rel="next" href="\(target)">\(tr("Next page"))</a></p>

            """
    }

    private var download: HTML {
        HTML.download("/v1" + path, tr("Download the whole list as CSV"), filters: filters) + "\n"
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
