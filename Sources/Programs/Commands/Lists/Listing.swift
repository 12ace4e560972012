import ArgumentParser
import Client
import Primitives

/// How much of a list is shown.
struct ListOptions: ParsableArguments {
    @OptionGroup var node: NodeOptions
    @Option(help: "Show at most this many; all if omitted.") var limit: UInt?
    @Flag(help: "Print the whole list as CSV.") var csv = false

    func validate() throws {
        if limit == 0 { throw ValidationError("--limit must be at least 1") }
        guard csv else { return }
        if node.json { throw ValidationError("--csv and --json cannot be combined") }
        if limit != nil {
            throw ValidationError("--csv always exports the whole list: remove --limit")
        }
    }
}

/// Lists of the public endpoint, followed from page to page.
enum Listing {
    /// Shows what a list has: a line for each item, one JSON object `{"items": […]}`, or CSV as the
    /// node writes it.
    ///
    /// - Parameters:
    ///   - isWanted: leaves items out that the node cannot filter; CSV is refused then.
    ///   - line: formats an item as text.
    static func show<Item>(
        _ list: ListResource<Item>, _ options: ListOptions,
        where isWanted: ((Item) -> Bool)? = nil,
        line: (Item) -> String
    ) async throws {
        if options.csv {
            guard isWanted == nil else {
                throw ValidationError(
                    "--csv always exports the whole list: remove the other options")
            }
            return try await options.node.client.download(list.csv) {
                Output.bytes($0)
            }
        }
        let isJSON = options.node.json
        var shown: UInt = 0
        // Filters can leave pages short, so very small ones would cost many requests.
        let size = max(50, min(Int(clamping: options.limit ?? .max), V1.pageLimit))
        try await options.node.client.forEach(list.withJSON, pageSize: size) { item in
            guard isWanted?(item.value) ?? true else { return true }
            if let limit = options.limit, shown >= limit { return false }
            if isJSON {
                Output.text((shown == 0 ? "{\"items\":[" : ",") + Output.escaped(item.json))
            } else {
                Output.line(line(item.value))
            }
            shown += 1
            return true
        }
        if isJSON { Output.line(shown == 0 ? "{\"items\":[]}" : "]}") }
        if !isJSON, shown == 0 { Output.note("none") }
    }
}
