import Foundation
import Hummingbird
import Ledger
import LedgerSchema
import Primitives

/// What an address asks for: the id in its path and the parameters in its query, each read once and
/// strictly. An unknown parameter is refused, or a misspelt filter would silently filter nothing.
struct RequestParameters: Sendable {
    static let limits = 1...200
    static let defaultLimit = 50

    /// The path without the query, as it arrived.
    let path: String
    /// The path's id, decoded; empty where the route has none.
    let id: String
    let query: [String: String]

    /// - Parameter names: the parameters that the route takes.
    /// - Throws: ``Problem`` for any other parameter, or one that comes twice.
    init(
        _ request: Request, _ context: BasicRequestContext, taking names: Set<String> = []
    ) throws {
        path = request.uri.path
        let raw = context.parameters.get("id") ?? ""
        id = raw.utf8.contains(UInt8(ascii: "%")) ? raw.removingPercentEncoding ?? raw : raw
        var query: [String: String] = [:]
        for (name, value) in RequestParameters.pairs(request.uri.query ?? "") {
            guard names.contains(name), query[name] == nil else {
                throw Problem.unknownParameter(name)
            }
            // Taken as it stands it would be another text, and find nothing or something else.
            guard let value else {
                throw Problem.badParameter(name, wanted: "UTF-8, percent-encoded")
            }
            query[name] = value
        }
        self.query = query
    }

    /// The names and values of a query as forms write them: `+` is a blank. A value is nil where it
    /// cannot be decoded.
    private static func pairs(_ query: String) -> [(name: String, value: String?)] {
        query.split(separator: "&").map { pair in
            let parts = pair.split(separator: "=", maxSplits: 1, omittingEmptySubsequences: false)
                .map { $0.replacing("+", with: " ") }
            let name = parts[0].removingPercentEncoding ?? String(parts[0])
            return (name, parts.count > 1 ? parts[1].removingPercentEncoding : "")
        }
    }

    func parameter(_ name: String) -> String? { query[name] }

    /// The path's id as what the route is about.
    ///
    /// - Throws: ``Problem`` naming the parameter when it is not of the form.
    func identified<Value>(by form: TextForm<Value>) throws -> Value {
        guard let value = form.read(id) else {
            throw Problem.badParameter("id", wanted: form.wanted)
        }
        return value
    }

    /// What the path names.
    ///
    /// - Throws: ``Problem`` for what is no id, and where there is no such thing.
    func found<ID: CustomStringConvertible, Thing>(
        _ name: String, by form: TextForm<ID>, _ find: (ID) async throws -> Thing?
    ) async throws -> Thing {
        let id = try identified(by: form)
        guard let thing = try await find(id) else { throw Problem.unknown(name, id.description) }
        return thing
    }

    /// A query parameter, nil where it is missing.
    ///
    /// - Throws: ``Problem`` naming the parameter when `read` does not take it.
    func value<Value>(
        _ name: String, _ wanted: String, _ read: (String) -> Value?
    ) throws -> Value? {
        guard let text = query[name] else { return nil }
        guard let value = read(text) else { throw Problem.badParameter(name, wanted: wanted) }
        return value
    }

    func value<Value>(_ name: String, _ form: TextForm<Value>) throws -> Value? {
        try value(name, form.wanted, form.read)
    }

    /// What is wanted of a list. What no item can have is refused, and so is what two filters can
    /// never agree on.
    ///
    /// - Parameter place: what the path itself names.
    func query<Item: Listed>(
        _ type: Item.Type, in place: [Facet: FilterValue] = [:]
    ) throws -> ListQuery<Item> {
        var query = ListQuery<Item>(place)
        for filter in Item.list.filters where place[filter.facet] == nil {
            query[filter.facet] = try value(filter.name, filter.domain.wanted, filter.domain.read)
        }
        if query.seriesOfAnotherVintage != nil {
            throw Problem.badParameter("vintage", wanted: "the year of the series, or left out")
        }
        return query
    }

    /// What stays as it is in an address (RFC 3986 §2.3).
    private static let unreserved = CharacterSet(
        charactersIn: "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789-._~")

    /// How many items a list may have.
    func limit() throws -> Int {
        try value("limit", .within(RequestParameters.limits)) ?? RequestParameters.defaultLimit
    }

    /// The same address with another cursor, for the `Link` header.
    func next(_ cursor: String) -> String {
        var parts = query.filter { $0.key != "cursor" && $0.key != "before" }
        parts["cursor"] = cursor
        let text = parts.sorted { $0.key < $1.key }.map { name, value in
            let allowed = RequestParameters.unreserved
            return name + "=" + (value.addingPercentEncoding(withAllowedCharacters: allowed) ?? "")
        }
        return path + "?" + text.joined(separator: "&")
    }
}
