import Client
import Ledger
import Markup
import Wire

/// A page, or a part of one, that works for a visitor's account.
protocol VisitorPage: Sendable {
    var visit: Visit { get }
}

extension VisitorPage {
    var visitor: Visitor { visit.visitor }
    var pages: PageContext { visit.pages }
    var context: PortalContext { visit.pages.context }
    var store: PortalStore { context.store }
    var client: NodeClient { context.client }

    var isTrader: Bool { visitor.roles.contains(.trading) }
    var signer: Signer { context.signer(visitor.account, visitor.key) }
    /// Signs for the person's own account, whichever one the person works for.
    var ownSigner: Signer { context.signer(visitor.own, visitor.key) }

    @discardableResult
    func signed(_ action: ProtoTransactionBody.OneOf_Action) async throws -> FinalReceipt {
        try await signer.submit(action, channel: .web)
    }
}

extension HTML {
    /// What a form did.
    static func done(_ text: HTML) -> HTML { "<p class=\"notice\" role=\"status\">\(text)</p>\n" }
}
