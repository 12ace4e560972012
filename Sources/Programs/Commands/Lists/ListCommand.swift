import ArgumentParser
import Client
import LedgerSchema
import Primitives

/// A command that prints a list of the catalogue, with an option for each of its filters.
protocol ListCommand: DescribedCommand {
    associatedtype Item: Listed
    associatedtype Row: V1.Response

    var options: ListOptions { get }
    var given: DescribedOptions<Self> { get }
    /// The list to request. Removes any filter that its path already implies from the query.
    func list(of query: inout ListQuery<Item>) async throws -> ListResource<Row>
    /// Formats an item as text.
    func line(_ item: Row) -> String
}

extension ListCommand {
    static var described: [DescribedOption] {
        Item.list.filters.map { filter in
            let about = filter.about.isEmpty ? "" : " " + filter.about
            return DescribedOption(
                name: filter.optionName, help: "\(filter.label): \(filter.typed).\(about)")
        }
    }

    func list(of query: inout ListQuery<Item>) -> ListResource<Row> { ListResource(Item.list.path) }

    /// The list below the account that a filter names, so that an unknown account is refused.
    func list(of query: inout ListQuery<Item>, below facet: Facet) -> ListResource<Row> {
        guard case .number(let account) = query[facet] else { return ListResource(Item.list.path) }
        query[facet] = nil
        return ListResource(Resource.account(AccountID(account)).path + "/" + Item.list.name)
    }

    func run() async throws {
        var query = ListQuery<Item>()
        var texts: [Facet: String] = [:]
        for (filter, option) in zip(Item.list.filters, Self.described) {
            guard let typed = given.texts[option.name] else { continue }
            let text = filter.parameter(typed)
            guard let value = filter.domain.read(text) else {
                throw option.error(typed, isNot: filter.typed)
            }
            (query[filter.facet], texts[filter.facet]) = (value, text)
        }
        if let series = query.seriesOfAnotherVintage {
            throw ValidationError("--vintage is not the year of \(series)")
        }
        var list = try await list(of: &query)
        for filter in Item.list.filters where query[filter.facet] != nil {
            list = ListResource(list.path, [filter.name: texts[filter.facet]])
        }
        try await Listing.show(list, options, line: line)
    }
}

extension Filter {
    /// A description of the valid values.
    fileprivate var typed: String {
        if case .year = domain { return "a year from 1970 to 9999" }
        if case .country = domain { return "a country's code or name, such as KEN or Kenya" }
        guard case .choice(let choices) = domain else { return domain.wanted }
        return "one of " + choices.compactMap(\.name).map(word).joined(separator: ", ")
    }

    /// Converts the user's input to the node's spelling.
    fileprivate func parameter(_ text: String) -> String {
        guard case .choice(let choices) = domain else { return text }
        let names: [String] = choices.compactMap(\.name)
        return Choice.first(text, among: names) ?? names.first { word($0) == text } ?? text
    }

    private func word(_ choice: String) -> String {
        Choice.hyphenated(name == "status" ? Term.word(for: choice) : choice)
    }
}
