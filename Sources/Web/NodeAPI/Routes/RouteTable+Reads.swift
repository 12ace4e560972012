import Gateway
import HTTPTypes
import Hummingbird
import LedgerSchema
import Primitives

/// Routes that anyone may read: their answers bear an entity tag and a lifetime.
extension RouteTable {
    /// Adds a route that takes the query parameters of its operation, and no others.
    mutating func read(
        _ path: String, _ operation: OpenAPI.Operation,
        _ make: @escaping @Sendable (RequestParameters) async throws -> Answer
    ) {
        add(.get, path, operation) { [gateway] request, context in
            let asked = try RequestParameters(request, context, taking: operation.queries)
            var response: Response = try await make(asked).response(to: request)
            await gateway.noteMissingHistory(in: &response, of: path)
            return response
        }
    }

    /// Adds a route that answers with one record.
    mutating func read<Record>(
        _ path: String, _ summary: String, as fields: Fields<Record>, id: Shape? = nil,
        taking names: Set<String> = [], lifetime: Answer.Lifetime = .head,
        _ make: @escaping @Sendable (RequestParameters) async throws -> Record
    ) {
        let network = gateway.network.hash
        let answer = OpenAPI.Body.json(Shape(.record(fields.type)))
        read(path, OpenAPI.Operation(summary: summary, id: id, queries: names, answer: answer)) {
            Answer(CanonicalJSON(try await make($0), as: fields, network: network), lifetime)
        }
    }

    /// Adds the route of a record by its id.
    ///
    /// - Parameter name: what it is called where there is none.
    mutating func item<ID: CustomStringConvertible & Sendable, Record>(
        _ path: String, _ summary: String, as fields: Fields<Record>, called name: String,
        by id: TextForm<ID>, lifetime: Answer.Lifetime = .head,
        _ find: @escaping @Sendable (ID) async throws -> Record?
    ) {
        read(path, summary, as: fields, id: id.shape, lifetime: lifetime) { asked in
            try await asked.found(name, by: id, find)
        }
    }

    /// The same of a list's item, by the entry that made it.
    mutating func item<Item: NumberedItem>(
        _ type: Item.Type, _ summary: String, called name: String,
        lifetime: Answer.Lifetime = .head
    ) {
        item(
            Item.list.path + "/{id}", summary, as: Item.fields, called: name, by: .entry,
            lifetime: lifetime
        ) { [gateway] in try await gateway.item($0.rawValue) }
    }

    /// Adds the route of a list: a page of it as JSON, all of it as CSV.
    ///
    /// - Parameters:
    ///   - names: what it takes besides its filters and what every list takes.
    ///   - isHistory: whether it is a part of the history, of which a node may hold the end alone.
    mutating func list<Item>(
        _ path: String, _ summary: String, of fields: Fields<Item>, id: Shape? = nil,
        taking names: Set<String> = [], filters: [Filter<Item>] = [], isHistory: Bool = false,
        _ make: @escaping @Sendable (RequestParameters) async throws -> ListSource<Item>
    ) {
        let network = gateway.network.hash
        let names = names.union(filters.map(\.name) + ["limit", "cursor", "format"])
        var operation = OpenAPI.Operation(
            summary: summary, id: id, queries: names, answer: .list(of: Shape(.record(fields.type)))
        )
        for filter in filters {
            operation.filters[filter.name] = (
                Shape(filter.domain), filter.about.isEmpty ? nil : filter.about
            )
        }
        add(.get, path, operation) { [gateway] request, context in
            let asked = try RequestParameters(request, context, taking: names)
            let form = try asked.listForm(accept: request.headers[values: .accept])
            let source = try await make(asked).map {
                CanonicalJSON($0, as: fields, network: network)
            }
            var response: Response
            switch form {
            case .json:
                let base = isHistory ? await gateway.base : nil
                response = try await Answer.list(source, asked, after: base).response(to: request)
            case .csv, .spreadsheet:
                response = try await CSVDownload(
                    source, of: fields.type.schema ?? "", isMarked: form == .spreadsheet
                ).response()
            }
            // One address, two forms.
            response.headers[.vary] = "Accept"
            await gateway.noteMissingHistory(in: &response, of: path)
            return response
        }
    }

    /// The same as the catalogue describes it.
    mutating func list<Item: Listed>(_ type: Item.Type, _ summary: String) {
        list(
            Item.list.path, summary, of: Item.fields, filters: Item.list.filters,
            isHistory: Item.list.isHistory
        ) { [gateway] in gateway.source(try $0.query(type)) }
    }
}

extension LedgerGateway {
    /// A list as the store finds it.
    func source<Item: Listed>(_ query: ListQuery<Item>) -> ListSource<Item> {
        ListSource(fetch: { try await list(query, behind: $0, limit: $1) })
    }
}
