import Primitives

extension CanonicalJSON {
    /// Names and values, one a line, nested by indentation.
    func outline(indent: Int = 0) -> String {
        let margin = String(repeating: "  ", count: indent)
        switch self {
        case .object(let members):
            return members.keys.sorted().map { name in
                let member = members[name] ?? .null
                let name: String = name.singleLine
                return member.isNested
                    ? "\(margin)\(name)\n\(member.outline(indent: indent + 1))"
                    : "\(margin)\(name): \(member.plainOrNone(margin))"
            }.joined(separator: "\n")
        case .array(let items):
            return items.map { item in
                "\(margin)- \(item.outline(indent: indent + 1).drop { $0 == " " })"
            }.joined(separator: "\n")
        default: return margin + plainOrNone(margin)
        }
    }

    private var isNested: Bool {
        switch self {
        case .object: true
        case .array(let items): !items.isEmpty
        default: false
        }
    }

    /// Further lines of a text are marked, so that its author cannot forge lines of the outline.
    private func plainOrNone(_ margin: String) -> String {
        switch self {
        case .null, .string(""), .array([]): "none"
        case .boolean(let value): value ? "yes" : "no"
        case .string(let text):
            text.split(omittingEmptySubsequences: false) { $0 == "\n" || $0 == "\r\n" }
                .joined(separator: "\n\(margin)  | ")
        case .integer, .array, .object: canonicalText
        }
    }
}
