/// The ways of delivery that the operator has configured.
package struct NotificationChannels: Sendable {
    /// The portal's URL.
    let address: String
    package let mailer: Mailer?
    package let webhooks: (any WebhookTransport)?

    package init(address: String, mailer: Mailer?, webhooks: (any WebhookTransport)?) {
        self.address = address
        self.mailer = mailer
        self.webhooks = webhooks
    }
}
