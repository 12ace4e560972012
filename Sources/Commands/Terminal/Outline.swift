import Primitives

extension CanonicalJSON {
    /// Names and values, one a line, nested by indentation.
    func outline(indent: Int = 0) -> String {
        let margin = String(repeating: "  ", count: indent)
        switch self {
        case .object(let members):
            return members.keys.sorted().map { name in
                let member = members[name] ?? .null
                return member.isNested
                    ? "\(margin)\(name)\n\(member.outline(indent: indent + 1))"
                    : "\(margin)\(name): \(member.plainOrNone)"
            }.joined(separator: "\n")
        case .array(let items):
            return items.map { item in
                "\(margin)- \(item.outline(indent: indent + 1).drop { $0 == " " })"
            }.joined(separator: "\n")
        default: return margin + plainOrNone
        }
    }

    private var isNested: Bool {
        switch self {
        case .object: true
        case .array(let items): !items.isEmpty
        default: false
        }
    }

    private var plainOrNone: String {
        switch self {
        case .null, .string(""), .array([]): "none"
        case .boolean(let value): value ? "yes" : "no"
        case .string(let text): text
        case .integer, .array, .object: canonicalText
        }
    }
}
