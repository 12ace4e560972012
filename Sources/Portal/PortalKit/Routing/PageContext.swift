package import PortalCore
package import Primitives

/// The state and settings that all pages share. A page that needs a service is given that service.
package struct PageContext: Sendable {
    package let context: PortalContext
    package let authenticator: Authenticator
    package let node: HostNode
    package let settings: PortalSettings
    package let sendsMail: Bool
    package let sendsWebhooks: Bool
    package let answers: KeptAnswers
    let files: KeptFiles
    let passwordPrompt: PasswordPrompt = PasswordPrompt()

    package init(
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
        files = KeptFiles(context.clock)
    }

    /// The address whose confirmation stands between a user and their first mail.
    package func unconfirmedAddress(of key: PublicKey) async throws -> String? {
        guard sendsMail else { return nil }
        let mailbox: Mailbox = try await context.store.mailbox(of: key)
        return mailbox.address == nil ? mailbox.pending : nil
    }
}
