package import Primitives

/// The InfluxQL statements that loggers send before they write. None reads or changes samples.
package enum InfluxQuery {
    package static let byteLimit: Int = 4_096
    private static let ignored: [[Substring]] = [
        ["CREATE", "DATABASE"], ["CREATE", "RETENTION", "POLICY"],
        ["ALTER", "RETENTION", "POLICY"],
        ["SHOW", "RETENTION", "POLICIES"],
    ]

    /// Nil if a statement is not supported.
    package static func response(to query: String, database: String) -> CanonicalJSON? {
        guard query.utf8.count <= byteLimit else { return nil }
        var results: [CanonicalJSON] = []
        for statement in query.uppercased().split(separator: ";") {
            let words: [Substring] = statement.split(whereSeparator: \.isWhitespace)
            let id: CanonicalJSON = .integer(Int64(results.count))
            if words == ["SHOW", "DATABASES"] {
                let series: CanonicalJSON = [
                    "name": "databases", "columns": ["name"], "values": [[.string(database)]],
                ]
                results.append(["statement_id": id, "series": [series]])
            } else if ignored.contains(where: { words.starts(with: $0) }) {
                results.append(["statement_id": id])
            } else if !words.isEmpty {
                return nil
            }
        }
        return results.isEmpty ? nil : ["results": .array(results)]
    }
}
