import Client
package import FormData
package import Markup
package import PortalCore

/// The links from one page of a node's list to its first and next pages.
package struct PageLinks: Equatable, Sendable {
    package var first: String?
    package var next: String?

    package init(first: String? = nil, next: String? = nil) {
        self.first = first
        self.next = next
    }

    package var html: HTML { .pager(first: first, next: next) }
}

extension PageLinks {
    /// - Parameters:
    ///   - filters: the names of the query's parameters that the links preserve.
    ///   - parameter: the name of the cursor's parameter.
    package init(
        _ path: PortalURL, _ query: FormValues, keeping filters: [String] = [],
        parameter: String = "cursor", next cursor: String?
    ) {
        let kept = filters.map { (name: $0, value: query.filled($0)) }
        first = query.filled(parameter).map { _ in path.with(kept).text }
        next = cursor.map { path.with(kept + [(parameter, $0)]).text }
    }
}
