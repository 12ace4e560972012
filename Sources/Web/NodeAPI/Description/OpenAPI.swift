import HTTPTypes
import LedgerSchema
import Primitives
import Verifier
import Wire

/// The description of a port's routes in OpenAPI 3.1, served at `/openapi.json`.
///
/// Each route of the table comes with its ``Operation``; records are told by ``schemas``, and tests
/// hold both against the routes' answers.
enum OpenAPI {
    static let path = "/openapi.json"

    /// What a route answers.
    enum Body: Sendable {
        case json(Shape)
        /// A page of a list.
        case list(of: Shape)
        case bytes(type: String)
        /// Bytes of one of several media types.
        case either([String])
        case nothing
        case problem
    }

    struct Operation: Sendable {
        let summary: String
        /// What the path's `{id}` is; nil where it has none.
        var id: Shape?
        /// The path's other parameters.
        var pathParameters: [String: Shape] = [:]
        /// The query parameters that it takes.
        var queries: Set<String> = []
        /// What those take and mean that are filters of a list.
        var filters: [String: (shape: Shape, about: String?)] = [:]
        let answer: Body
        var status = "200"
        /// Other answers than the usual ones, by status.
        var further: [String: Body] = [:]
        /// The body by media type.
        var takes: [String: Shape] = [:]
        /// The longest body in bytes, where it is not what its media type has elsewhere.
        var longestBody: Int?
        /// Header fields that it reads, with what they are for.
        var headers: [String: String] = [:]
        /// Whether the field `Authorization` must say who asks (``signedRequest``).
        var isSigned = false

        /// One that answers with JSON, by the name of its schema.
        static func json(_ summary: String, _ schema: String, id: Shape? = nil) -> Operation {
            Operation(summary: summary, id: id, answer: .json(.ref(schema)))
        }

        static func bytes(_ summary: String, _ type: String, id: Shape? = nil) -> Operation {
            Operation(summary: summary, id: id, answer: .bytes(type: type))
        }
    }

    /// - Parameter tokenRecords: the responses of the token routes.
    static func document(of table: RouteTable, for audience: Audience, tokenRecords: [RecordType])
        -> CanonicalJSON
    {
        var paths: [String: CanonicalJSON] = [:]
        var tags: Set<Tag> = []
        var isSigned = false
        for (pattern, routes) in table.routes {
            // A rest of an address is one parameter, whose slashes stay as they are.
            let path = pattern.replacing("/**", with: "/{id}")
            var item: [String: CanonicalJSON] = [:]
            for (method, route) in routes {
                item[method.rawValue.lowercased()] = json(route.operation, route.tag, method, path)
                isSigned = isSigned || route.operation.isSigned
                tags.insert(route.tag)
            }
            paths[path] = .object(item)
        }
        var schemas = schemas
        var schemes = isSigned ? [signedRequest.name: signedRequest.scheme] : [:]
        if audience == .portal {
            paths.merge(tokenPaths) { own, _ in own }
            paths.merge(procedurePaths) { own, _ in own }
            schemas.merge(tokenSchemas) { own, _ in own }
            schemas.merge(Self.schemas(tokenRecords)) { own, _ in own }
            schemes[bearerToken.name] = bearerToken.scheme
            tags.insert(.tokens)
        }
        var components: [String: CanonicalJSON] = [
            "schemas": .object(schemas.mapValues(\.schema))
        ]
        if !schemes.isEmpty { components["securitySchemes"] = .object(schemes) }
        return [
            "openapi": "3.1.0",
            "info": [
                "title": "drec", "version": "1",
                "description": .string(about),
            ],
            "tags": .array(Tag.allCases.filter { tags.contains($0) }.map(\.json)),
            "paths": .object(paths), "components": .object(components),
        ]
    }

    private static func json(
        _ operation: Operation, _ tag: Tag, _ method: HTTPRequest.Method, _ path: String
    ) -> CanonicalJSON {
        var parameters: [CanonicalJSON] = []
        if let id = operation.id {
            parameters.append(parameter("id", in: "path", id, isRequired: true))
        }
        for (name, shape) in operation.pathParameters.sorted(by: { $0.key < $1.key }) {
            parameters.append(parameter(name, in: "path", shape, isRequired: true))
        }
        parameters += operation.queries.sorted().map { query($0, at: path, operation.filters[$0]) }
        for (name, about) in operation.headers.sorted(by: { $0.key < $1.key }) {
            parameters.append(parameter(name, in: "header", .text(about), isRequired: false))
        }
        var object: [String: CanonicalJSON] = [
            "summary": .string(operation.summary), "operationId": .string(name(method, path)),
            "responses": responses(operation, method),
            "tags": [.string(tag.rawValue)],
        ]
        if operation.isSigned { object["security"] = [[signedRequest.name: []]] }
        if !parameters.isEmpty { object["parameters"] = .array(parameters) }
        if !operation.takes.isEmpty {
            let content = operation.takes.mapValues { shape -> CanonicalJSON in
                ["schema": shape.schema]
            }
            let limits = operation.takes.keys.sorted().map { type in
                "\(type): \(words(ofBody: type, operation.longestBody))"
            }
            object["requestBody"] = [
                "required": true, "content": .object(content),
                "description": .string(limits.joined(separator: " ")),
            ]
        }
        return .object(object)
    }

    /// - Parameter domain: what the list itself says of its filter.
    private static func query(
        _ name: String, at path: String, _ domain: (shape: Shape, about: String?)?
    ) -> CanonicalJSON {
        let own = path == PublicRoutes.eventsPath ? eventQueryShapes[name] : nil
        let takesSeveral: Bool =
            ["/v1/market", "/v1/selection", "/v1/accounts/{id}/supply"].contains(path)
            && OriginFilter.names.contains(name) && name != "minGrade"
        let several: Shape? = takesSeveral ? .text("Values, separated by commas.") : nil
        return parameter(
            name, in: "query", own ?? several ?? domain?.shape ?? queryShapes[name] ?? .text(name),
            isRequired: path == "/v1/search" && name == "q",
            domain?.about ?? words(name, at: path))
    }

    static func parameter(
        _ name: String, in place: String, _ shape: Shape, isRequired: Bool,
        _ words: String? = nil
    ) -> CanonicalJSON {
        var object: [String: CanonicalJSON] = [
            "name": .string(name), "in": .string(place), "required": .boolean(isRequired),
            "schema": shape.schema,
        ]
        if let words { object["description"] = .string(words) }
        return .object(object)
    }

    private static func responses(
        _ operation: Operation, _ method: HTTPRequest.Method
    ) -> CanonicalJSON {
        var responses: [String: CanonicalJSON] = [operation.status: response(operation.answer)]
        for (status, body) in operation.further { responses[status] = response(body) }
        var problems = ["400", "429", "500", "503"]
        // What an address names may not exist.
        if operation.id != nil { problems.append("404") }
        if method == .get {
            responses["304"] = ["description": "The client's cached copy is current."]
        } else {
            problems += ["413", "415", "422"]
        }
        for status in problems where responses[status] == nil {
            responses[status] = problem
        }
        return .object(responses)
    }

    static let problem: CanonicalJSON = [
        "description": "A problem document (RFC 9457).",
        "content": ["application/problem+json": ["schema": Shape.ref("Problem").schema]],
    ]

    private static func response(_ body: Body) -> CanonicalJSON {
        switch body {
        case .json(let shape):
            [
                "description": "The answer.",
                "content": ["application/json": ["schema": shape.schema]],
            ]
        case .list(let item):
            [
                "description": """
                A page of the list; `Link` with `rel="next"` if there is more. CSV returns the \
                whole list.
                """,
                "content": [
                    "application/json": ["schema": page(of: item).schema],
                    "text/csv": ["schema": Shape.text("The whole list, one item per line.").schema],
                ],
            ]
        case .bytes(let type): response(.either([type]))
        case .either(let types):
            [
                "description": "The answer.",
                "content": .object(
                    Dictionary(uniqueKeysWithValues: types.map { ($0, .object([:])) })),
            ]
        case .nothing: ["description": "Done."]
        case .problem: problem
        }
    }

    private static func page(of item: Shape) -> Shape {
        .object(
            [
                "items": .list(item), "next": .orNull(.text("The cursor of the next page.")),
                "history": history,
            ], optional: ["history"])
    }

    /// `getAccountsIdLots`
    private static func name(_ method: HTTPRequest.Method, _ path: String) -> String {
        let words = path.split { !$0.isLetter && !$0.isNumber }.filter { $0 != "v1" }
        return method.rawValue.lowercased()
            + words.map { $0.prefix(1).uppercased() + $0.dropFirst() }.joined()
    }

    /// Parameters that are no filters of lists, and mean the same wherever they are.
    private static let queryShapes: [String: Shape] = [
        "limit": .whole(
            Int64(
                RequestParameters.limits.lowerBound)...Int64(RequestParameters.limits.upperBound)),
        "cursor": .text("`next` from the previous page, with the same filters."),
        "format": .words(ListForm.allCases.map(\.rawValue).sorted()),
        "depth": .words(ProofDepth.allCases.map(\.rawValue).sorted()),
        "withCountry": .words(["false", "true"]),
        "minGrade": .words(ProtoGrade.choices.compactMap(\.name)),
        "withClients": .words(["false", "true"]), "descending": .words(["false", "true"]),
        "year": .whole(1_970...9_999), "silentDays": .whole(1...366), "device": .device,
        "offset": .whole(0...Int64(Int32.max)),
        "count": .whole(1...Int64(FleetQuery.counts.upperBound)),
        "activity": .words(DeviceActivity.allCases.map(\.rawValue)),
        "sort": .words(FleetQuery.Order.allCases.map(\.rawValue)),
        "account": .account, "country": .country, "externalIdHash": .hash, "before": .natural,
        "meterHash": .hash, "likeness": .hash, "facilityHash": .hash,
        "author": .account, "commitment": .hash, "file": .hash, "document": .entry, "page": .entry,
        "irecs": .words(["issued", "possible"]),
        "sale": .entry, "without": .text("Devices, such as D5..9,D12."),
        "devices": .text("Devices, such as D5..9,D12."), "start": .natural, "end": .natural,
        "ranges": .text("Such as DREC101-2021-1..9,DREC102-2021-42."),
        "small": .words(["false", "true"]),
        "ids": .text("Ids of the list's items."),
        "registry": .text("A name."), "block": .text("A name."),
        "numbers": .form("^(0|[1-9][0-9]{0,19})\\.\\.(0|[1-9][0-9]{0,19})$", example: "501..504"),
        "awaiting": .account,
        "buyer": .account, "after": .natural, "q": .text("An id of any kind, or a name."),
        "month": .form("^(19[7-9][0-9]|[2-9][0-9]{3})-(0[1-9]|1[0-2])$", example: "2021-11"),
    ]

    private static let eventQueryShapes: [String: Shape] = [
        "after": .form(
            "^(B[0-9]{1,19}|E[0-9]{1,19}(\\.[0-9]{1,19})?)(@[0-9a-f]{16})?$",
            example: "E345.1@0123456789abcdef"),
        "kind": .form("^[a-z]+(,[a-z]+)*$", example: "mint,trade"),
        "device": .device,
    ]
}
