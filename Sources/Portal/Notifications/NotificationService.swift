import Client
package import Logging
import Primitives
import ServiceLifecycle

/// The ways of delivery that the operator has configured.
package struct NotificationChannels: Sendable {
    /// The portal's URL.
    let address: String
    let mailer: Mailer?
    let webhooks: (any WebhookTransport)?

    package init(address: String, mailer: Mailer?, webhooks: (any WebhookTransport)?) {
        (self.address, self.mailer, self.webhooks) = (address, mailer, webhooks)
    }
}

/// Creates notices, and delivers them. Each step runs apart, so that a slow one delays no other.
package struct NotificationService: Service {
    private let authenticator: Authenticator
    private let node: HostNode
    private let channels: NotificationChannels
    private let logger: Logger

    package init(
        _ authenticator: Authenticator, node: HostNode, channels: NotificationChannels,
        logger: Logger
    ) {
        (self.authenticator, self.node) = (authenticator, node)
        (self.channels, self.logger) = (channels, logger)
    }

    package func run() async throws {
        await cancelWhenGracefulShutdown {
            await withDiscardingTaskGroup { group in
                group.addTask { await follow() }
                group.addTask { await dispatch() }
                group.addTask { await remind() }
                group.addTask { await deliver() }
            }
        }
    }

    private func follow() async {
        var follower: LedgerFollower = LedgerFollower(authenticator, node)
        await repeating(every: .seconds(1)) { while try await follower.advance() {} }
    }

    private func dispatch() async {
        let dispatcher: NoticeDispatcher = NoticeDispatcher(
            store: authenticator.store, client: authenticator.client, channels: channels)
        var watch: OutageWatch = OutageWatch(authenticator.store, node.ledger)
        await repeating(every: .seconds(1)) {
            while try await dispatcher.dispatch(at: SystemClock.seconds) {}
            try await watch.check(at: SystemClock.seconds)
        }
    }

    private func remind() async {
        await repeating(every: .seconds(600)) {
            try await node.waitUntilCaughtUp()
            try await Reminders(store: authenticator.store, client: authenticator.client)
                .add(at: SystemClock.now)
        }
    }

    private func deliver() async {
        let queue: DeliveryQueue = DeliveryQueue(authenticator, channels, logger)
        await withDiscardingTaskGroup { group in
            await repeating(every: .seconds(1)) {
                for recipient in try await queue.claimRecipients(at: SystemClock.seconds) {
                    group.addTask { await queue.send(to: recipient) { SystemClock.seconds } }
                }
            }
        }
    }

    private func repeating(every pause: Duration, _ work: () async throws -> Void) async {
        var hasFailed: Bool = false
        while !Task.isCancelled {
            var pause: Duration = pause
            do {
                try await work()
                hasFailed = false
            } catch {
                // A single failure is usual while the node opens its ports.
                if hasFailed, !Task.isCancelled {
                    logger.warning("notifications", metadata: ["error": "\(error)"])
                }
                (pause, hasFailed) = (.seconds(hasFailed ? 10 : 1), true)
            }
            try? await Task.sleep(for: pause)
        }
    }
}
