import Localization
import Markup
import Primitives

/// Lists a user's notices.
struct NotificationsPage: VisitorPage {
    static let path: String = "/my/notifications"
    private static let (pageSize, excerptSize): (Int, Int) = (40, 5)

    let routes: PortalRoutes
    let visitor: Visitor

    private var query: NoticeQuery {
        NoticeQuery(
            account: visitor.own, key: visitor.key.publicKey, roles: visitor.roles,
            client: visitor.isClient ? visitor.account : nil)
    }

    func page(_ values: FormValues) async throws -> PortalAnswer {
        var query: NoticeQuery = query
        query.before = Int64(values["cursor"]) ?? .max
        let (notices, next) = try await routes.store.notices(query, limit: Self.pageSize)
        let email: HTML = .linkButton(EmailPage.path, tr("Email settings"), icon: .sliders)
        let webhooks: HTML = .linkButton(WebhooksPage.path, tr("Webhooks"), icon: .plug)
        return .page(
            NoticeList(notices: notices, current: visitor.account).page(
                PageLinks(Self.path, values, next: next.map { String($0) }),
                actions: (routes.channels.mailer == nil ? .empty : email)
                    + (WebhooksPage(routes, visitor).isAvailable ? webhooks : .empty)))
    }

    /// The latest notices since the user's previous visit.
    func news() async throws -> NoticeList {
        let latest: [Notice] = try await routes.store.notices(query, limit: Self.excerptSize).page
        return NoticeList(
            notices: latest.filter { $0.time > visitor.since }, current: visitor.account)
    }
}
