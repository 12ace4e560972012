import Client
import Ledger
import Markup
import Wire

/// A request of somebody who is logged in.
struct Visit: Sendable {
    let routes: PortalRoutes
    let visitor: Visitor
    /// The query, or the form that was sent.
    let values: FormValues
    /// What stands for `{id}` in the path.
    let id: String
}

/// A page, or a part of one, that works for a visitor's account.
protocol VisitorPage: Sendable {
    var routes: PortalRoutes { get }
    var visitor: Visitor { get }
    init(routes: PortalRoutes, visitor: Visitor)
}

extension VisitorPage {
    init(_ routes: PortalRoutes, _ visitor: Visitor) { self.init(routes: routes, visitor: visitor) }
    init(_ visit: Visit) { self.init(visit.routes, visit.visitor) }

    var isTrader: Bool { visitor.roles.contains(.trading) }
    var signer: Signer { routes.context.signer(visitor.account, visitor.key) }
    /// Signs for the person's own account, whichever one the person works for.
    var ownSigner: Signer { routes.context.signer(visitor.own, visitor.key) }

    @discardableResult
    func signed(_ action: ProtoTransactionBody.OneOf_Action) async throws -> FinalReceipt {
        try await signer.submit(action, channel: .web)
    }
}

extension HTML {
    /// What a form did.
    static func done(_ text: HTML) -> HTML { "<p class=\"notice\" role=\"status\">\(text)</p>\n" }
}
