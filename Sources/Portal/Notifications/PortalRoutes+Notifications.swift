import HTTPTypes
import Hummingbird
import Primitives

extension PortalRoutes {
    /// The address whose confirmation stands between a user and their first mail.
    func unconfirmedAddress(of key: PublicKey) async throws -> String? {
        guard channels.mailer != nil else { return nil }
        let mailbox: Mailbox = try await store.mailbox(of: key)
        return mailbox.address == nil ? mailbox.pending : nil
    }

    func addNotifications(to router: Router<some RequestContext>) {
        get(RouterPath(NotificationsPage.path), router) {
            try await NotificationsPage($0).page($0.values)
        }
        get(RouterPath(EmailPage.path), router) { try await EmailPage($0).page() }
        post(RouterPath(EmailPage.path), router) { try await EmailPage($0).change($0.values) }
        get(RouterPath(WebhooksPage.path), router) { try await WebhooksPage($0).page() }
        post(RouterPath(WebhooksPage.path), router) { try await WebhooksPage($0).change($0.values) }
        for method: HTTPRequest.Method in [.get, .post] {
            open(method, RouterPath(EmailPage.confirmationPath), router) { values, _ in
                try await EmailPage.confirmation(
                    code: values["code"], isSent: method == .post, store)
            }
        }
    }
}
