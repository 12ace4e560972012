import Foundation

/// URLs of the portal's own pages.
enum PageURL {
    /// The path with a query of the parameters that have a value.
    static func make(_ path: String, _ parameters: [(name: String, value: String?)]) -> String {
        let query = parameters.compactMap { name, value in
            value.flatMap(escaped).map { "\(name)=\($0)" }
        }
        return query.isEmpty ? path : path + "?" + query.joined(separator: "&")
    }

    static func escaped(_ value: String) -> String? {
        value.addingPercentEncoding(withAllowedCharacters: .alphanumerics)
    }
}
