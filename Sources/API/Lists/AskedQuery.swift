import Catalogue
import Gateway
import Primitives

extension RequestParameters {
    /// What is wanted of a list. What no item can have is refused, and so is what two filters can
    /// never agree on.
    ///
    /// - Parameter place: what the path itself names.
    func query<Item: Listed>(
        _ type: Item.Type, in place: [Facet: FilterValue] = [:]
    ) throws -> ListQuery<Item> {
        var query = ListQuery<Item>(place)
        for filter in Item.list.filters where place[filter.facet] == nil {
            query[filter.facet] = try value(
                filter.name, filter.domain.wanted, filter.domain.read)
        }
        if query.seriesOfAnotherVintage != nil {
            throw Problem.badParameter("vintage", wanted: "the year of the series, or left out")
        }
        return query
    }
}

extension PublicRoutes {
    /// Adds the route of a list as the catalogue describes it.
    func list<Item: Listed>(_ type: Item.Type, in table: inout RouteTable) {
        list(type, at: Item.list.path, in: &table) { source(try $0.query(type)) }
    }

    /// The same at another path, or with more in its answer.
    ///
    /// - Parameters:
    ///   - facets: what the path itself names.
    ///   - names: other parameters that the route takes.
    func list<Item: Listed>(
        _ type: Item.Type, at path: String, without facets: Set<Facet> = [],
        taking names: Set<String> = [], in table: inout RouteTable,
        _ make: @escaping @Sendable (RequestParameters) async throws -> ListSource
    ) {
        let filters = Item.list.filters.filter { !facets.contains($0.facet) }
        list(
            path, of: OpenAPI.schema(ofItems: path), taking: names.union(filters.map(\.name)),
            isHistory: Item.list.isHistory, in: &table, make)
        for filter in filters {
            table.describe(
                filter.name, at: path, Shape(filter.domain),
                filter.about.isEmpty ? nil : filter.about)
        }
    }

    /// A list as the store finds it.
    func source<Item: Listed>(
        _ query: ListQuery<Item>,
        json: @escaping @Sendable (Item) -> CanonicalJSON = { CanonicalJSON($0) }
    ) -> ListSource {
        ListSource(Item.list.name, at: Item.position(_:)) { position, limit in
            try await gateway.list(query, behind: position, limit: limit)
        } position: {
            Item.text(of: $0)
        } json: {
            json($0)
        }
    }
}

extension OpenAPI {
    /// The schema of a list's items, as its operation names it.
    static func schema(ofItems path: String) -> String {
        guard case .list(of: .ref(let name))? = operations["GET \(path)"]?.answer else { return "" }
        return name
    }
}
