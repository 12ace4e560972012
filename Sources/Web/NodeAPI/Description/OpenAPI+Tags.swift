import Primitives

extension OpenAPI {
    /// What operations are grouped by, in documentation and in generated clients.
    enum Tag: String, CaseIterable {
        case node
        case chain
        case ledger
        case governance
        case log
        case members
        case tokens

        var json: CanonicalJSON { ["name": .string(rawValue), "description": .string(about)] }

        private var about: String {
            switch self {
            case .node: "The node itself."
            case .chain: "Blocks, transactions, events and totals."
            case .ledger: "Accounts, devices, projects, D-RECs and their history."
            case .governance: "Parameters, yields, authorities and what they decide."
            case .log: "The log for transparency log tools (C2SP)."
            case .members: "Submissions and members' private data."
            case .tokens: "Requests that the portal signs for an API token."
            }
        }
    }

    /// How a request says who asks. OpenAPI ignores a parameter of the name `Authorization`.
    static let signedRequest: (name: String, scheme: CanonicalJSON) = (
        "signedRequest",
        [
            "type": "apiKey", "in": "header", "name": "Authorization",
            "description": """
            `DREC key=<64 hex digits>, time=<seconds since 1970>, signature=<128 hex digits>`: an \
            Ed25519 signature that is made for each request.
            """,
        ]
    )
}
