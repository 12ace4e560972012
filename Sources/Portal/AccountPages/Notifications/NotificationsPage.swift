import FormData
import Localization
import Markup
import PortalCore
package import PortalKit
import Primitives

/// Lists a user's notices.
package struct NotificationsPage: VisitorPage {
    private static let pageSize: Int = 40
    private static let excerptSize: Int = 5

    package let visit: Visit

    package init(visit: Visit) { self.visit = visit }

    private var query: NoticeQuery {
        NoticeQuery(
            account: visitor.own, key: visitor.key.publicKey, roles: visitor.roles,
            client: visitor.isClient ? visitor.account : nil)
    }

    func page(_ values: FormValues) async throws -> PortalAnswer {
        var query: NoticeQuery = query
        query.before = Int64(values["cursor"]) ?? .max
        let (notices, next) = try await store.notices(query, limit: Self.pageSize)
        let email: HTML = .linkButton(.email, tr("Email settings"), icon: .sliders)
        let webhooks: HTML = .linkButton(.webhooks, tr("Webhooks"), icon: .plug)
        return .page(
            NoticeList(notices: notices, current: visitor.account).page(
                PageLinks(.notifications, values, next: next.map { String($0) }),
                actions: (!pages.sendsMail ? .empty : email)
                    + (visitor.managesWebhooks && pages.sendsWebhooks ? webhooks : .empty)))
    }

    /// The latest notices since the user's previous visit.
    package func news() async throws -> NoticeList {
        let latest: [Notice] = try await store.notices(query, limit: Self.excerptSize).page
        return NoticeList(
            notices: latest.filter { $0.time > visitor.since }, current: visitor.account)
    }
}
