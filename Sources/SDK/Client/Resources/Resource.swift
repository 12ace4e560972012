import Foundation
package import Ledger
package import LedgerSchema
package import Primitives

/// A URL of a node's public API, and the type of its response.
package struct Resource<Value>: Hashable, Sendable {
    /// The path with its query.
    package let path: String

    package init(_ path: String, _ query: URLQuery = [:]) {
        self.path = query.reduce(path) { $0.appendingQuery($1.key, $1.value) }
    }

    func adding(_ parameters: [String: String]) -> Self {
        Self(parameters.sorted(by: <).reduce(path) { $0.appendingQuery($1.key, $1.value) })
    }
}

/// A paged list of a node's public API, and the type of its items.
package struct ListResource<Item: V1.Response>: Hashable, Sendable {
    /// The path with its filters.
    package let path: String

    package init(_ path: String, _ query: URLQuery = [:]) {
        self.path = Resource<Item>(path, query).path
    }

    /// Takes the path and the names of the filters from the catalogue, as the node does.
    package init<Record>(
        _ list: ListDescription<Record>, _ filters: KeyValuePairs<Facet, (any URLValue)?> = [:],
        _ query: URLQuery = [:]
    ) {
        let path = filters.reduce(list.path) { path, pair in
            guard let filter = list.filters.first(where: { $0.facet == pair.key }) else {
                preconditionFailure("\(list.name) has no filter \(pair.key)")
            }
            return path.appendingQuery(filter.name, pair.value)
        }
        self.init(path, query)
    }

    package func page(after cursor: String? = nil, limit: Int) -> Resource<V1.Page<Item>> {
        Resource(path, ["limit": limit, "cursor": cursor])
    }

    /// The same list with each item's JSON as the node sent it.
    package var withJSON: ListResource<WithJSON<Item>> { .init(path) }

    /// The complete list as CSV.
    package var csv: Resource<V1.Document> { Resource(path, ["format": "csv"]) }

    /// The complete list as CSV that spreadsheet programs open correctly.
    package var spreadsheet: Resource<V1.Document> { Resource(path, ["format": "spreadsheet"]) }
}

/// Query parameters in order; nil values are omitted.
package typealias URLQuery = KeyValuePairs<String, (any URLValue)?>

/// A value that can appear in a path or a query.
package protocol URLValue {
    var urlText: String { get }
}

extension URLValue {
    package var urlText: String { "\(self)" }
}

extension String: URLValue {}
extension Bool: URLValue {}
extension Int: URLValue {}
extension UInt32: URLValue {}
extension UInt64: URLValue {}
extension Height: URLValue {}
extension ActionName: URLValue {}

extension LogIndex: URLValue {
    package var urlText: String { String(rawValue) }
}

extension ClosedRange<UInt64>: URLValue {
    package var urlText: String { "\(lowerBound)..\(upperBound)" }
}

extension ListDescription {
    /// The path of an item, or of a resource below it.
    func path(_ id: some URLValue, _ child: String? = nil) -> String {
        "\(path)/\(id.urlText)" + (child.map { "/" + $0 } ?? "")
    }
}

extension String {
    private static let safeInQuery = CharacterSet(
        charactersIn: "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789-._~,")

    fileprivate func appendingQuery(_ name: String, _ value: (any URLValue)?) -> String {
        guard let value else { return self }
        let text = value.urlText.addingPercentEncoding(withAllowedCharacters: Self.safeInQuery)
        return "\(self)\(contains("?") ? "&" : "?")\(name)=\(text ?? "")"
    }
}
