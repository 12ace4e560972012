import Foundation

/// The URL of a portal page, without scheme and host. `PortalURL+Pages.swift` lists them all, and
/// routes, links, notices and mail take theirs from that list.
package struct PortalURL: Hashable, Sendable, CustomStringConvertible {
    /// The pages of one kind, which differ by an id.
    package struct Pattern<ID>: Sendable {
        private let list: String
        private let suffix: String
        private let text: @Sendable (ID) -> String

        /// The route, with `{id}` for the id.
        package var route: PortalURL { PortalURL(page: "\(list)/{id}\(suffix)") }

        init(_ list: String, suffix: String = "", text: @escaping @Sendable (ID) -> String) {
            self.list = list
            self.suffix = suffix
            self.text = text
        }

        package func callAsFunction(_ id: ID) -> PortalURL {
            PortalURL(page: "\(list)/\(text(id))\(suffix)")
        }
    }

    private static let root: String = "/my"
    /// The route of the page for unknown URLs.
    package static let anyRoute: PortalURL = PortalURL(page: "**")

    package let text: String

    package var description: String { text }

    /// - Parameter page: relative to the portal's root.
    init(page: String) { text = page.isEmpty ? Self.root : "\(Self.root)/\(page)" }

    /// One of the public pages, which the portal's port serves too.
    package init(publicPage path: String) { text = path }

    /// A URL that was stored, or that a route of the portal has matched.
    package init(known text: String) { self.text = text }

    /// Nil if a URL from a user could lead out of the portal.
    package init?(untrusted text: String) {
        guard text.hasPrefix(Self.root), !text.contains("//") else { return nil }
        self.text = text
    }

    /// Adds a query of the parameters that have a value.
    package func with(_ parameters: [(name: String, value: String?)]) -> PortalURL {
        let query: [String] = parameters.compactMap { name, value in
            value.flatMap(Self.escaped).map { "\(name)=\($0)" }
        }
        return query.isEmpty ? self : PortalURL(known: text + "?" + query.joined(separator: "&"))
    }

    package func with(_ name: String, _ value: String?) -> PortalURL { with([(name, value)]) }

    /// The same list as a file.
    package var csv: PortalURL { PortalURL(known: text + ".csv") }

    /// Leads to a section of the page.
    package func at(_ fragment: String) -> PortalURL { PortalURL(known: "\(text)#\(fragment)") }

    package static func escaped(_ value: String) -> String? {
        value.addingPercentEncoding(withAllowedCharacters: .alphanumerics)
    }
}
