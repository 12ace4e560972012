import Client
import FormData
import HTTPTypes
import Ledger
import Localization
import Markup
import PortalAutomation
import PortalCore
import PortalKit
import Primitives

/// Lets an account's administrators add, test and remove its webhooks.
struct WebhooksPage: VisitorPage {
    let visit: Visit
    /// Nil if the operator has turned webhooks off.
    let transport: (any WebhookTransport)?

    var isAvailable: Bool { visitor.managesWebhooks && transport != nil }

    func page(_ values: FormValues = FormValues(), problem: Phrase? = nil, notice: HTML = .empty)
        async throws -> PortalAnswer
    {
        guard isAvailable else {
            return .problem(
                Phrase("Webhooks"),
                visitor.managesWebhooks
                    ? tr("This portal’s operator has not turned webhooks on.")
                    : tr("Only the account’s own administrators can manage its webhooks."),
                .forbidden)
        }
        let webhooks: [AccountWebhook] = try await store.webhooks(of: visitor.own)
        let makers: [PublicKey: V1.Key] = try await client.keys(webhooks.map(\.maker))
        return .page(
            WebhooksView(
                webhooks: webhooks.map { ($0, $0.isActive(makers[$0.maker])) }, url: values["url"],
                problem: problem, notice: notice
            ).page)
    }

    func change(_ values: FormValues) async throws -> PortalAnswer {
        guard isAvailable else { return try await page() }
        if values["do"] == "add" { return try await add(values) }
        let own: [AccountWebhook] = try await store.webhooks(of: visitor.own)
        guard let webhook = own.first(where: { String($0.id) == values["webhook"] }) else {
            return .redirect(.webhooks)
        }
        if values["do"] == "remove" {
            try await store.remove(webhook)
        } else {
            let now: Timestamp = context.clock.now
            let test: Delivery = webhook.message(
                id: "test_" + Seal.random(16).hex, type: "test", time: now,
                ["account": .string("\(visitor.own)")], at: now.rawValue)
            try await store.restart(webhook, by: visitor.key.publicKey, test: test)
        }
        return .redirect(.webhooks)
    }

    private func add(_ values: FormValues) async throws -> PortalAnswer {
        guard let url = await transport?.permittedURL(values["url"]) else {
            return try await page(
                values,
                problem: Phrase(
                    "Enter the URL of a public server, starting with https:// and without a login."
                ))
        }
        let secret: [UInt8] = Seal.random()
        let webhook: AccountWebhook = AccountWebhook(
            id: 0, account: visitor.own, url: url,
            encryptedSecret: Seal.encrypt(
                secret, context.keys.portalKey, at: AccountWebhook.place(url)),
            maker: visitor.key.publicKey)
        guard try await store.add(webhook, at: context.clock.seconds) else {
            return try await page(
                values,
                problem: Phrase(
                    "An account can have {limit} webhooks, each with a different URL.",
                    ["limit": AccountWebhook.limit]))
        }
        return try await page(notice: WebhooksView.notice(secret: secret))
    }
}

extension Visitor {
    var managesWebhooks: Bool { !isClient && roles.contains(.admin) }
}
