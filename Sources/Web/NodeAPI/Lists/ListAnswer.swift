import HTTPTypes
import Hummingbird
import Ledger
import LedgerSchema
import Primitives

/// In what form a list is given, by the parameter `format`.
enum ListForm: String, CaseIterable, Sendable {
    /// A page of it.
    case json
    /// All of it, for programs.
    case csv
    /// The same with a byte order mark before it, without which Excel takes UTF-8 for something
    /// else; pages link to this one.
    case spreadsheet
}

extension Answer {
    /// A page of a list: `{items, next}` and the `Link` to the page after it.
    ///
    /// - Parameter base: the block after which the node's history begins, where the list is a part
    ///   of it: its end then says so.
    static func list(
        _ source: ListSource<CanonicalJSON>, _ asked: RequestParameters, after base: FinalHeader?
    ) async throws -> Answer {
        let page = try await source.page(try asked.position(in: source.name), asked.limit())
        let next = page.next.map {
            Cursor(list: asked.cursorName(source.name), position: $0).encoded
        }
        var members: [String: CanonicalJSON] = [
            "items": .array(page.items), "next": next.map { .string($0) } ?? .null,
        ]
        if next == nil, base != nil { members["history"] = .history(after: base) }
        var answer = Answer(.object(members), .head)
        if let next, let link = HTTPField.Name("Link") {
            answer.headers[link] = "<\(asked.next(next))>; rel=\"next\""
        }
        return answer
    }
}

extension RequestParameters {
    static let cursorText = "a cursor of this list with these filters"

    /// Where the list goes on, as its source wrote it; nil for the beginning.
    func position(in list: String) throws -> String? {
        try value("cursor", RequestParameters.cursorText) { text in
            Cursor(encoded: text, list: cursorName(list))?.position
        }
    }

    /// What a cursor is of: the list with its filters, because behind the same item another filter
    /// may already have left something out.
    func cursorName(_ list: String) -> String {
        let filters = query.filter { !RequestParameters.places.contains($0.key) }
        guard !id.isEmpty || !filters.isEmpty else { return list }
        let scope: CanonicalJSON = [
            "id": .string(id), "filters": .object(filters.mapValues { .string($0) }),
        ]
        return list + "~" + Digest.sha256(scope.canonicalBytes).hex.prefix(12)
    }

    /// Parameters that say where a page is and how it looks, not what is in the list.
    private static let places: Set = ["limit", "cursor", "format", "before"]

    /// The form that a list is asked for in: by `format`, or by a header that prefers CSV.
    ///
    /// - Throws: ``Problem`` where a page of it is asked for as CSV, which has all pages.
    func listForm(accept: [String]) throws -> ListForm {
        let form =
            try value("format", "csv, json or spreadsheet") { ListForm(rawValue: $0) }
            ?? (RequestParameters.prefersCSV(accept) ? .csv : .json)
        guard form != .json else { return form }
        for name in ["limit", "cursor"] where parameter(name) != nil {
            throw Problem.badParameter(name, wanted: "left out: a CSV file has the whole list")
        }
        return form
    }

    /// Whether `text/csv` is named, and `application/json` is not named with a higher quality
    /// (RFC 9110 §12.5.1). Wildcards mean JSON.
    static func prefersCSV(_ headers: [String]) -> Bool {
        var qualities: [String: Double] = [:]
        for range in headers.joined(separator: ",").split(separator: ",") {
            let parts = range.split(separator: ";").map {
                $0.filter { $0 != " " && $0 != "\t" }.lowercased()
            }
            guard let type = parts.first else { continue }
            let quality = parts.dropFirst().first { $0.hasPrefix("q=") }
            qualities[type] = quality.map { Double($0.dropFirst(2)) ?? 0 } ?? 1
        }
        guard let csv = qualities["text/csv"], csv > 0 else { return false }
        return csv >= qualities["application/json"] ?? 0
    }
}
