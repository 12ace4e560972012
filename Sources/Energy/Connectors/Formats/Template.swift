/// Text with placeholders, such as `Token {token}` or `{first:date}`.
struct Template: Sendable {
    enum Format: String {
        case date, month, iso, seconds, millis, number, sha256
    }

    enum Part {
        case literal(String)
        case placeholder(String, Format?)
    }

    static let times: Set<String> = ["first", "last", "end", "middle"]
    static let reserved: Set<String> = times.union(["page", "site", "sites", "offset"])

    private(set) var parts: [Part] = []

    init(_ value: DescriptionValue, names: Set<String>) throws {
        var rest: Substring = try value.scalar()[...]
        while !rest.isEmpty {
            let literal: Substring = rest.prefix { $0 != "{" }
            if !literal.isEmpty { parts.append(.literal(String(literal))) }
            rest = rest[literal.endIndex...]
            if rest.isEmpty { break }
            guard let end: String.Index = rest.firstIndex(of: "}") else {
                throw value.problem("a { is not closed")
            }
            let words: [String] = rest[..<end].dropFirst().split(separator: ":", maxSplits: 1).map(
                String.init)
            guard let name: String = words.first, names.contains(name) else {
                throw value.problem(
                    "unknown placeholder \(rest[...end]); available here: "
                        + names.sorted().joined(separator: ", "))
            }
            let isTime: Bool = Self.times.contains(name)
            let formats: [Format] =
                isTime ? [.date, .month, .iso, .seconds, .millis] : [.number, .sha256]
            let format: Format? = formats.first { $0.rawValue == words.dropFirst().first }
            guard format != nil || (!isTime && words.count == 1) else {
                throw value.expected(formats.map { "{\(name):\($0)}" }.joined(separator: " or "))
            }
            parts.append(.placeholder(name, format))
            rest = rest[end...].dropFirst()
        }
    }

    var names: [String] {
        parts.compactMap { if case .placeholder(let name, _) = $0 { name } else { nil } }
    }

    /// Whether a JSON body holds the result without quotes.
    var isNumber: Bool {
        guard parts.count == 1, case .placeholder(_, let format) = parts[0] else { return false }
        return [.number, .seconds, .millis].contains(format)
    }

    /// Nil if a placeholder has no value.
    func filled(_ value: (String, Format?) throws -> String?) rethrows -> String? {
        var result: String = ""
        for part: Part in parts {
            switch part {
            case .literal(let text): result += text
            case .placeholder(let name, let format):
                guard let text: String = try value(name, format) else { return nil }
                result += text
            }
        }
        return result
    }
}
