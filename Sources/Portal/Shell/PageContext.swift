import Primitives

/// The state and settings that all pages share. A page that needs a service is given that service.
struct PageContext: Sendable {
    let context: PortalContext
    let authenticator: Authenticator
    let node: HostNode
    let settings: PortalSettings
    let sendsMail: Bool
    let sendsWebhooks: Bool
    let answers: KeptAnswers

    init(
        _ authenticator: Authenticator, node: HostNode, settings: PortalSettings, sendsMail: Bool,
        sendsWebhooks: Bool
    ) {
        context = authenticator.context
        self.authenticator = authenticator
        self.node = node
        self.settings = settings
        self.sendsMail = sendsMail
        self.sendsWebhooks = sendsWebhooks
        answers = KeptAnswers(context.clock)
    }

    /// The address whose confirmation stands between a user and their first mail.
    func unconfirmedAddress(of key: PublicKey) async throws -> String? {
        guard sendsMail else { return nil }
        let mailbox: Mailbox = try await context.store.mailbox(of: key)
        return mailbox.address == nil ? mailbox.pending : nil
    }
}
