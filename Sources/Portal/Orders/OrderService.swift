import Client
import Localization
package import Logging
import Primitives
import ServiceLifecycle
import Wire
import Workflows

/// Runs standing orders when they are due.
package struct OrderService: Service {
    /// The interval at which due orders are looked for, and those without an answer are retried.
    private static let pause = Duration.seconds(60)

    private let authenticator: Authenticator
    private let jobs: JobService
    private let logger: Logger

    package init(_ authenticator: Authenticator, jobs: JobService, logger: Logger) {
        self.authenticator = authenticator
        self.jobs = jobs
        self.logger = logger
    }

    package func run() async throws {
        await cancelWhenGracefulShutdown {
            while !Task.isCancelled {
                do {
                    try await runDueOrders()
                } catch {
                    if !Task.isCancelled { logger.error("order", metadata: ["error": "\(error)"]) }
                }
                try? await Task.sleep(for: OrderService.pause)
            }
        }
    }

    private func runDueOrders() async throws {
        guard try await !authenticator.store.orders(dueAt: SystemClock.seconds).isEmpty else {
            return
        }
        try await jobs.node.waitUntilCaughtUp()
        let now = SystemClock.now
        let due = try await authenticator.store.orders(dueAt: now.rawValue)
        // All shares are computed before any order runs, so that two halves make a whole. A
        // failure here happens again below, and is reported with its order.
        for order in due {
            guard case .move(let terms) = order.terms else { continue }
            _ = try? await MonthlyRun(order: order, terms: terms, authenticator: authenticator)
                .plan()
        }
        for order in due { try await execute(order, at: now) }
    }

    private func execute(_ order: StandingOrder, at now: Timestamp) async throws {
        // A request covers all that is due, so its missed runs are not made up.
        let isRequest = if case .request = order.terms { true } else { false }
        var next = order.terms.frequency.time(after: isRequest ? now.rawValue : order.next)
        var outcome: (status: OrderResult.Status, summary: Phrase)
        do {
            guard let summary = try await perform(order, at: now) else {
                // The last result stays, and nobody is notified, while nothing is due.
                return try await authenticator.store.settle(
                    order, next: next, result: order.hasFailed ? nil : order.result)
            }
            outcome = (.done, summary)
        } catch ClientFailure.refused(let reason) {
            outcome = (.refused, reason.phrase)
        } catch let failure as ClientFailure {
            logger.warning("order", metadata: ["error": "\(failure)"])
            outcome = (.retrying, Phrase("The network did not respond. The order will be retried."))
            // The order stays due, and so keeps its month.
            next = order.next
        }
        let date = isRequest ? CivilDay(now).phraseValue : order.month.phraseValue
        let result = OrderResult(
            status: outcome.status,
            phrase: Phrase("{date}: {result}", ["date": date, "result": outcome.summary]))
        try await authenticator.store.settle(order, next: next, result: result)
    }

    /// - Returns: a summary of the result; nil if no request to a registry was due.
    private func perform(_ order: StandingOrder, at now: Timestamp) async throws -> Phrase? {
        guard
            let key = authenticator.signingKey(order.seed, at: StandingOrder.place(order.publicKey))
        else {
            throw ClientFailure.refused(
                Phrase("The order’s key is no longer available. Create the order again."))
        }
        let signer = jobs.signer(order.account, key)
        switch order.terms {
        case .move(let terms):
            return try await MonthlyRun(order: order, terms: terms, authenticator: authenticator)
                .run(
                    by: signer)
        case .request(let reservation, let programme, _):
            var names: [PhraseValue] = []
            try await authenticator.outbox.resuming(Outbox.Operation(number: order.publicKey.bytes))
            {
                let requests = try await Trading(order.account, signer.client)
                    .dueRequests(of: LogIndex(reservation), programme: programme)
                guard !requests.isEmpty else { return }
                try await signer.submit(all: requests.map(\.action), channel: .web)
                names = requests.map { .text($0.range.shortName) }
            }
            guard !names.isEmpty else { return nil }
            return Phrase(
                "{certificates} requested. The command {command} writes the registry’s files.",
                [
                    "certificates": PhraseValue.list(names),
                    "command": PhraseValue.user("drec eac export"),
                ])
        }
    }
}
