import Localization
import Logging
import Primitives
import Synchronization

/// Sends queued messages at least once, and in order for each recipient.
final class DeliveryQueue: Sendable {
    /// A message is abandoned if it still fails at this age.
    static let retrySeconds: UInt64 = 3 * Timestamp.secondsPerDay
    /// Mail and webhooks each serve this many recipients at a time.
    private static let width: Int = 16
    /// A recipient with a backlog then makes room for others.
    private static let turnSeconds: UInt64 = 10

    /// A failure that no retry can mend.
    struct Rejection: Error, CustomStringConvertible {
        let description: String
    }

    private struct Failure: Error, CustomStringConvertible {
        let description: String
    }

    private let authenticator: Authenticator
    private let channels: NotificationChannels
    private let logger: Logger
    private let busy: Mutex<Set<Delivery.Recipient>> = Mutex([])
    private var store: PortalStore { authenticator.store }

    init(_ authenticator: Authenticator, _ channels: NotificationChannels, _ logger: Logger) {
        (self.authenticator, self.channels, self.logger) = (authenticator, channels, logger)
    }

    /// The caller must call ``send(to:clock:)`` for each.
    func claimRecipients(at now: UInt64) async throws -> [Delivery.Recipient] {
        let due: [Delivery.Recipient] = try await store.recipients(dueAt: now)
        return busy.withLock { busy in
            due.filter { one in
                busy.count { $0.isMail == one.isMail } < Self.width && busy.insert(one).inserted
            }
        }
    }

    func send(to recipient: Delivery.Recipient, clock: () -> UInt64) async {
        let end: UInt64 = clock() + Self.turnSeconds
        do {
            while clock() < end, let next = try await store.delivery(to: recipient, dueAt: clock())
            {
                try await attempt(next, at: clock())
            }
        } catch {
            if !Task.isCancelled { logger.error("delivery", metadata: ["error": "\(error)"]) }
            // With a full disk the same message would otherwise go out every second.
            try? await Task.sleep(for: .seconds(600))
        }
        _ = busy.withLock { $0.remove(recipient) }
    }

    private func attempt(_ delivery: Delivery, at now: UInt64) async throws {
        do {
            try await transmit(delivery)
        } catch {
            try Task.checkCancellation()
            return try await fail(delivery, error, at: now)
        }
        if case .webhook(let id) = delivery.recipient {
            try await store.noteSuccess(ofWebhook: id, at: now)
        }
        try await store.remove(delivery)
    }

    /// Messages of a channel that the operator has turned off are dropped.
    private func transmit(_ delivery: Delivery) async throws {
        switch (delivery.recipient, delivery.content) {
        case (.mail(let address), .mail(let subject, let text, let path, let language)):
            guard let mailer = channels.mailer else { return }
            try await mailer.send(
                MailMessage(
                    id: delivery.id, sender: mailer.sender, recipient: address,
                    language: Language(code: language) ?? .english, subject: subject, lead: text,
                    url: channels.address + path, time: Timestamp(delivery.made)))
        case (.webhook(let id), .post(let json)):
            guard let transport = channels.webhooks, let webhook = try await store.webhook(id)
            else { return }
            guard let secret = webhook.secret(authenticator.nodeKey) else {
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
        let failure: String = String("\(error)".prefix(200))
        let isFinal: Bool = error is Rejection || now >= delivery.made + Self.retrySeconds
        if delivery.recipient.isMail {
            logger.warning("mail", metadata: ["error": "\(failure)", "retry": "\(!isFinal)"])
        }
        if !isFinal {
            let pause: UInt64 = min(3_600, 5 << (2 * min(delivery.failures, 5)))
            try await store.postpone(delivery, until: now + pause, because: failure)
        } else if case .webhook(let id) = delivery.recipient {
            try await store.stop(webhook: id, because: failure, at: now)
        } else {
            try await store.remove(delivery)
        }
    }
}
