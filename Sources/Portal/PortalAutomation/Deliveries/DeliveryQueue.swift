import Client
import Localization
import Logging
import PortalCore
import Primitives

/// Sends queued messages at least once, and in order for each recipient.
struct DeliveryQueue: Routine {
    /// Each is a routine of its own, so that slow webhooks delay no mail.
    enum Medium: String, CaseIterable {
        case mail, webhooks
    }

    /// A webhook stops if a message still fails at this age.
    static let retrySeconds: UInt64 = 3 * Timestamp.secondsPerDay
    /// A recipient with a backlog then makes room for others.
    private static let turnSeconds: UInt64 = 10

    /// A failure that no retry can mend.
    struct Rejection: Error, CustomStringConvertible {
        let description: String
    }

    private struct Failure: Error, CustomStringConvertible {
        let description: String
    }

    let schedule: Schedule
    private let medium: Medium
    private let context: PortalContext
    private let channels: NotificationChannels

    private var store: PortalStore { context.store }

    init(_ medium: Medium, _ context: PortalContext, _ channels: NotificationChannels) {
        // With a full disk a message is sent but stays queued, so the first pause is long.
        schedule = Schedule(
            "delivery", step: medium.rawValue, every: .seconds(1), atOnce: 16,
            pauses: Duration.seconds(600)...Duration.seconds(3_600), waitsForNode: false)
        self.medium = medium
        self.context = context
        self.channels = channels
    }

    func due(at now: Timestamp) async throws -> [Delivery.Recipient] {
        try await store.recipients(dueAt: now.rawValue).filter { $0.isMail == (medium == .mail) }
    }

    func run(_ recipient: Delivery.Recipient, at start: Timestamp) async throws {
        while case let now = context.clock.seconds, now < start.rawValue + Self.turnSeconds,
            let next = try await store.delivery(to: recipient, dueAt: now)
        {
            try await attempt(next, at: now)
        }
    }

    private func attempt(_ delivery: Delivery, at now: UInt64) async throws {
        do {
            try await transmit(delivery)
        } catch {
            try Task.checkCancellation()
            return try await fail(delivery, error, at: now)
        }
        switch delivery.recipient {
        case .mail(let address): channels.mailer?.evidence.noteSuccess(to: address, at: now)
        case .webhook(let id): try await store.noteSuccess(ofWebhook: id, at: now)
        }
        try await store.remove(delivery)
    }

    /// Posts are dropped if the operator has turned webhooks off. Mail waits, since its setting may
    /// merely be missing.
    private func transmit(_ delivery: Delivery) async throws {
        switch (delivery.recipient, delivery.content) {
        case (.mail(let address), .mail(let subject, let text, let path, let language)):
            guard let mailer = channels.mailer else {
                throw Failure(description: "portal.mail is not set")
            }
            try await mailer.send(
                MailMessage(
                    id: delivery.id, sender: mailer.sender, recipient: address,
                    language: Language(code: language) ?? .english, subject: subject, lead: text,
                    url: channels.address + path, time: Timestamp(delivery.made)))
        case (.webhook(let id), .post(let json)):
            guard let transport = channels.webhooks, let webhook = try await store.webhook(id)
            else { return }
            guard let secret = webhook.secret(context.keys.portalKey) else {
                throw Rejection(description: "portal.key was replaced: add the webhook again")
            }
            let status: Int = try await transport.post(
                json, id: delivery.id, to: webhook.url, secret: secret)
            if status == 410 { throw Rejection(description: "HTTP 410") }
            guard (200..<300).contains(status) else { throw Failure(description: "HTTP \(status)") }
        default: throw Rejection(description: "the message does not fit its channel")
        }
    }

    private func fail(_ delivery: Delivery, _ error: any Error, at now: UInt64) async throws {
        let failure: String = "\(error)".limited(to: 200)
        let isFinal: Bool = error is Rejection || hasFailedTooLong(delivery, at: now)
        if delivery.recipient.isMail {
            context.logger.warning(
                "mail", metadata: ["error": "\(failure)", "retry": "\(!isFinal)"])
        }
        guard isFinal else {
            let pause: UInt64 = min(3_600, 5 << (2 * min(delivery.failures, 5)))
            return try await store.postpone(delivery, until: now + pause, because: failure)
        }
        switch delivery.recipient {
        case .webhook(let id): try await store.stop(webhook: id, because: failure, at: now)
        case .mail(let address):
            try await store.noteRejection(of: address, at: Timestamp(now))
            try await store.remove(delivery)
        }
    }

    /// A webhook's server is its recipient's own. The mail server is everybody's.
    private func hasFailedTooLong(_ delivery: Delivery, at now: UInt64) -> Bool {
        switch delivery.recipient {
        case .webhook: now >= delivery.made + Self.retrySeconds
        case .mail:
            delivery.hasExpired(at: now)
                || channels.mailer?.evidence.othersGotThrough(since: delivery.made) == true
        }
    }
}
