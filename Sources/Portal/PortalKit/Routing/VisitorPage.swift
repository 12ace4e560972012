package import Client
import Ledger
package import Markup
package import PortalCore

/// A page, or a part of one, that works for a visitor's account.
package protocol VisitorPage: Sendable {
    var visit: Visit { get }
}

extension VisitorPage {
    package var visitor: Visitor { visit.visitor }
    package var pages: PageContext { visit.pages }
    package var context: PortalContext { visit.pages.context }
    package var store: PortalStore { context.store }
    package var client: NodeClient { context.client }

    package var isTrader: Bool { visitor.roles.contains(.trading) }
    package var signer: Signer { context.signer(visitor.account, visitor.key) }
    /// Signs for the person's own account, whichever one the person works for.
    package var ownSigner: Signer { context.signer(visitor.own, visitor.key) }
}

extension HTML {
    /// What a form did.
    package static func done(_ text: HTML) -> HTML {
        "<p class=\"notice\" role=\"status\">\(text)</p>\n"
    }
}
