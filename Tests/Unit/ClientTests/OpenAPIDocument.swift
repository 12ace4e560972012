import Primitives
import Testing

/// The recorded description of the node's API.
struct OpenAPIDocument {
    private let root: CanonicalJSON

    init() throws { root = try #require(RecordedResponses.current("openapi")["/openapi.json"]) }

    func operation(_ route: String) throws -> (parameters: Set<String>, response: CanonicalJSON) {
        let operation = root.at("paths", route, "get") ?? root.at("paths", route, "post")
        let names = operation?.at("parameters")?.array?.compactMap { $0.at("name")?.string }
        let schema = operation?.at("responses", "200", "content", "application/json", "schema")
        return (Set(names ?? []), try #require(schema, "\(route)"))
    }

    /// A value in which no member is missing or null, and no list is empty.
    ///
    /// - Parameter variant: selects among alternatives.
    func example(of schema: CanonicalJSON, _ variant: Int) throws -> CanonicalJSON {
        if let name = schema.at("$ref")?.string?.split(separator: "/").last {
            return try example(
                of: #require(root.at("components", "schemas", String(name))), variant)
        }
        if let all = (schema.at("anyOf") ?? schema.at("oneOf"))?.array {
            let choices = all.filter { $0.at("type") != "null" }
            return try example(of: choices[variant % choices.count], variant)
        }
        if let members = schema.at("properties")?.object {
            return .object(try members.mapValues { try example(of: $0, variant) })
        }
        if let item = schema.at("items") { return [try example(of: item, variant)] }
        if let given = (schema.at("enum") ?? schema.at("examples"))?.array?.first { return given }
        return schema.at("type") == "boolean" ? true : schema.at("type") == "string" ? "text" : 1
    }
}

extension CanonicalJSON {
    fileprivate func at(_ names: String...) -> CanonicalJSON? {
        names.reduce(self) { $0?.object?[$1] }
    }
}
