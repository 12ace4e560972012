import Foundation
import Hummingbird
import Localization
import Primitives

/// What a page is asked for: the id in the path and the query.
struct PageRequest: Sendable {
    /// The path's id, decoded; empty where the path has none.
    let id: String
    /// What was asked, host and port; it may be anything.
    let host: String?
    private var query: [String: String] = [:]
    private var lists: [String: [String]] = [:]

    init(_ request: Request, _ context: some RequestContext) {
        let raw = context.parameters.get("id") ?? ""
        for pair in (request.uri.query ?? "").split(separator: "&") {
            let parts = pair.split(separator: "=", maxSplits: 1, omittingEmptySubsequences: false)
                .map { part in
                    // As forms write it: a plus sign is a blank.
                    let text = String(part.replacing("+", with: " "))
                    return text.removingPercentEncoding ?? text
                }
            query[parts[0]] = parts.count > 1 ? parts[1] : ""
            lists[parts[0], default: []] += parts.dropFirst()
        }
        // Every page takes this parameter, so no list may mistake it for a filter.
        query[LanguageChoice.parameter] = nil
        id = raw.removingPercentEncoding ?? raw
        host = request.head.authority
    }

    /// A query parameter without surrounding blanks; nil when missing or empty.
    func parameter(_ name: String) -> String? {
        let text = query[name]?.trimmingCharacters(in: .whitespacesAndNewlines)
        return text?.isEmpty == false ? text : nil
    }

    /// All values of a repeated parameter, separated by commas.
    func list(_ name: String) -> String? { lists[name]?.joined(separator: ",") }

    mutating func set(_ name: String, to value: String) { query[name] = value }

    /// A misspelt filter would filter nothing, and nobody would notice.
    ///
    /// - Throws: ``UnknownFilter`` for a parameter that a list does not have.
    func refuseOthers(than names: Set<String>, of list: String) throws {
        if let name = query.keys.sorted().first(where: { !names.contains($0) }) {
            throw UnknownFilter(name: name, list: list)
        }
    }

    /// The path's id as what the page is about.
    ///
    /// - Throws: ``BadParameter`` when `pick` does not take it.
    func identified<Value>(
        _ advice: Phrase, _ pick: (Identifier) -> Value?
    ) throws -> Value {
        guard let identifier = Identifier(id), let value = pick(identifier) else {
            throw BadParameter(text: id, advice: advice)
        }
        return value
    }

    /// The device that the path names.
    func device() throws -> DeviceID {
        try identified(Phrase("Enter a device’s id, such as D5.")) {
            if case .device(let id) = $0 { id } else { nil }
        }
    }

    /// The entry that the path names, with its mark or as a plain number.
    func entry(_ advice: Phrase) throws -> LogIndex {
        try identified(advice) { identifier in
            switch identifier {
            case .logEntry(let index): index
            case .block(let number): LogIndex(number.rawValue)
            default: nil
            }
        }
    }
}

/// A part of an address that cannot be read.
struct BadParameter: Error {
    let text: String
    let advice: Phrase
}
