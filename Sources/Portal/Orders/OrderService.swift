import Catalogue
import Client
import Foundation
package import Logging
import Primitives
import ServiceLifecycle

/// Does standing orders when their day has come.
package struct OrderService: Service {
    /// The interval at which due orders are looked for, and those without an answer are retried.
    private static let pause = Duration.seconds(60)

    private let entrance: Entrance
    private let jobs: JobService
    private let origins: Origins
    private let logger: Logger

    package init(_ entrance: Entrance, jobs: JobService, logger: Logger) {
        self.entrance = entrance
        self.jobs = jobs
        self.logger = logger
        origins = Origins(entrance.client)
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
        guard try await !entrance.store.orders(dueAt: Entrance.now).isEmpty else { return }
        try await jobs.node.waitUntilCaughtUp()
        let due = try await entrance.store.orders(dueAt: Entrance.now)
        // All shares are computed before any order runs, so that two halves make a whole. A
        // failure here happens again below, and is reported with its order.
        for order in due where RequestOrder(order.values) == nil {
            _ = try? await MonthlyRun(order: order, entrance: entrance, origins: origins).plan()
        }
        for order in due { try await execute(order) }
    }

    private func execute(_ order: StandingOrder) async throws {
        let month = order.month
        let request = RequestOrder(order.values)
        // One run requests all that is due, so missed runs are not made up.
        var next =
            request?.frequency.time(after: Entrance.now) ?? StandingOrder.time(after: order.next)
        var note: String
        var isDone = false
        do {
            let signer = jobs.signer(order.account, try key(of: order))
            if let request {
                guard let done = try await run(request, of: order, by: signer) else {
                    // The last result stays, and no mail is sent, while nothing is due.
                    return try await entrance.store.settle(
                        order, next: next, note: order.hasFailed ? "" : order.note)
                }
                note = done
            } else {
                note = try await MonthlyRun(order: order, entrance: entrance, origins: origins)
                    .run(by: signer)
            }
            isDone = true
        } catch ClientFailure.refused(let reason) {
            note = "\(StandingOrder.refused) \(reason)"
        } catch let failure as ClientFailure {
            logger.warning("order", metadata: ["error": "\(failure)"])
            // The order stays due, and so keeps its month.
            (note, next) = (StandingOrder.unanswered, order.next)
        }
        let day = String(Timestamp(Entrance.now).description.prefix(10))
        note = "\(request == nil ? month.words : day): \(note)"
        try await entrance.store.settle(order, next: next, note: note)
        // A retry with the same result sends no further mail.
        guard note != order.note else { return }
        let subject = "Your \(order.frequency) order \(isDone ? "was done" : "was not done")"
        jobs.mailer.tell(order.login, subject, "/my/orders")
    }

    private func key(of order: StandingOrder) throws -> SigningKey {
        guard let key = entrance.signingKey(order.seed, at: StandingOrder.place(order.publicKey))
        else { throw ClientFailure.refused("its key is no longer available; make it again") }
        return key
    }

    private func run(
        _ request: RequestOrder, of order: StandingOrder, by signer: Signer
    ) async throws -> String? {
        var result: String?
        try await entrance.outbox.resuming(Outbox.Operation(number: order.publicKey.bytes)) {
            result = try await request.run(by: signer)
        }
        return result
    }
}
