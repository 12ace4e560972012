/// A request as a description specifies it.
struct RequestTemplate: Sendable {
    enum Body {
        case literal(String)
        case text(Template)
        case array([Body])
        case object([(name: String, value: Body)])

        init(_ value: DescriptionValue, names: Set<String>) throws {
            switch value.kind {
            case .null: self = .literal("null")
            case .number, .boolean: self = .literal(try value.scalar())
            case .string: self = .text(try Template(value, names: names))
            case .array: self = .array(try value.elements().map { try Body($0, names: names) })
            case .object:
                self = .object(try value.members().map { ($0, try Body($1, names: names)) })
            }
        }

        var names: [String] {
            switch self {
            case .literal: []
            case .text(let template): template.names
            case .array(let elements): elements.flatMap(\.names)
            case .object(let members): members.flatMap(\.value.names)
            }
        }
    }

    let path: Template
    let query: [(name: String, value: Template)]
    /// Nil for GET.
    let body: Body?

    /// - Parameter others: the members that describe the response.
    init(_ value: DescriptionValue, names: Set<String>, others: [String]) throws {
        try value.allow(["get", "post", "query", "body"] + others)
        let isPost: Bool = value["post"].optional != nil
        guard isPost == (value["get"].optional == nil) else {
            throw value.expected("either get or post")
        }
        let target: DescriptionValue = value[isPost ? "post" : "get"]
        path = try Template(target, names: names)
        guard let sample: String = path.filled({ _, _ in "x" }), Self.isPath(sample),
            !sample.contains("%")
        else {
            throw target.expected("a path such as /v1/sites, without host or query")
        }
        query =
            try value["query"].optional?.members().map { ($0, try Template($1, names: names)) }
            ?? []
        let content: Body? = try value["body"].optional.map { try Body($0, names: names) }
        guard isPost || content == nil else { throw value["body"].problem("only post has a body") }
        body = isPost ? content ?? .object([]) : nil
    }

    var names: Set<String> { Set(path.names + query.flatMap(\.value.names) + (body?.names ?? [])) }

    static func isPath(_ text: String) -> Bool {
        text.hasPrefix("/") && !text.contains("//")
            && text.allSatisfy {
                $0.isASCII && ($0.isLetter || $0.isNumber || "/-._~%:,=".contains($0))
            }
            && !text.split(separator: "/").contains { $0 == "." || $0 == ".." }
    }
}

/// The request that precedes the others, and the values to capture from its response.
struct LoginFormat: Sendable {
    enum Capture {
        case body(JSONPointer)
        case header(String)
    }

    private static let valueByteLimit: Int = 8_192

    let request: RequestTemplate
    let captures: [(name: String, source: Capture)]

    init(_ value: DescriptionValue, names: Set<String>) throws {
        request = try RequestTemplate(value, names: names, others: ["capture"])
        captures = try value["capture"].members().map { name, source in
            guard name.isName, !names.union(Template.reserved).contains(name) else {
                throw source.problem("this name is invalid or taken")
            }
            guard source.kind == .object else { return (name, .body(try source.pointer())) }
            try source.allow(["header"])
            return (name, .header(try source["header"].name()))
        }
        guard !captures.isEmpty else { throw value["capture"].expected("at least one value") }
    }

    func read(_ body: VendorJSON, header: (String) -> String?) throws -> [String: String] {
        try captures.reduce(into: [:]) { values, capture in
            let text: String? =
                switch capture.source {
                case .body(let pointer): body[pointer]?.text
                case .header(let name): header(name)
                }
            guard let text, (1...Self.valueByteLimit).contains(text.utf8.count), !text.hasControls
            else {
                throw VendorFailure.invalidResponse(code: "login without \(capture.name)")
            }
            values[capture.name] = text
        }
    }
}
