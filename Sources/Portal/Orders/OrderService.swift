import Catalogue
import Client
import Foundation
import Ledger
package import Logging
import Primitives
import ServiceLifecycle
import Wire

/// Does standing orders when their day has come.
package struct OrderService: Service {
    /// How often it is looked whether one is due, and how long a node that did not answer has.
    private static let pause = Duration.seconds(60)
    private static let retrySeconds: UInt64 = 3_600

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
                    let due = try await entrance.store.orders(dueAt: Entrance.now)
                    // All before any is done, so that two halves are a whole. What fails here is
                    // tried and reported with its order.
                    for order in due where RequestOrder(order.values) == nil {
                        _ = try? await plan(order)
                    }
                    for order in due { try await execute(order) }
                } catch {
                    if !Task.isCancelled { logger.error("order", metadata: ["error": "\(error)"]) }
                }
                try? await Task.sleep(for: OrderService.pause)
            }
        }
    }

    /// What an order is to move this month, and its key's next nonce before that. Both are kept as
    /// they were first found.
    private func plan(_ order: StandingOrder) async throws -> (kilowattHours: UInt64, nonce: Nonce)
    {
        let amount = try await OrderAmount(order.values, of: order.account, entrance.client)
        let nonce = try await entrance.client.nextNonce(of: order.publicKey)
        let kept = try await entrance.store.once(order.number("plan \(order.publicKey.hex)")) {
            "\(amount.kilowattHours) \(nonce.rawValue)"
        }
        let numbers = (kept ?? "").split(separator: " ").compactMap { UInt64($0) }
        return (
            min(numbers.first ?? amount.kilowattHours, amount.held),
            numbers.last.map { Nonce($0) } ?? nonce
        )
    }

    /// Does an order once for its month, also where the node is killed in the middle.
    private func execute(_ order: StandingOrder) async throws {
        let month = order.month
        let request = RequestOrder(order.values)
        // One run requests all that is due, so missed runs are not made up.
        var next =
            request?.frequency.time(after: Entrance.now) ?? StandingOrder.time(after: order.next)
        var note: String
        var isDone = false
        do {
            let done: String?
            if let request {
                done = try await request.run(by: jobs.signer(order.account, try key(of: order)))
                // The last result stays, and nobody is told, while nothing is due.
                if done == nil {
                    return try await entrance.store.settle(
                        order, next: next, note: order.hasFailed ? "" : order.note)
                }
            } else {
                done = try await act(order, month)
            }
            isDone = done != nil
            note = done ?? "The outcome is unknown: check Activity."
        } catch ClientFailure.refused(let reason) {
            note = "\(StandingOrder.refused) \(reason)"
        } catch let failure as ClientFailure {
            logger.warning("order", metadata: ["error": "\(failure)"])
            (note, next) = (
                StandingOrder.unanswered,
                Entrance.now + OrderService.retrySeconds
            )
        }
        let day = String(Timestamp(Entrance.now).description.prefix(10))
        note = "\(request == nil ? month.words : day): \(note)"
        try await entrance.store.settle(order, next: next, note: note)
        // It is tried again each hour; who was told the reason hears of the end.
        guard note != order.note else { return }
        let subject = "Your \(order.frequency) order \(isDone ? "was done" : "was not done")"
        jobs.mailer.tell(order.login, subject, "/my/orders")
    }

    private func key(of order: StandingOrder) throws -> SigningKey {
        guard let key = entrance.signingKey(order.seed, at: StandingOrder.place(order.publicKey))
        else { throw ClientFailure.refused("its key is no longer available; make it again") }
        return key
    }

    /// What was done, in words; nil where it was signed before and the ledger does not have it.
    private func act(_ order: StandingOrder, _ month: CivilMonth) async throws -> String? {
        let key = try key(of: order)
        let (amount, nonce) = try await plan(order)
        // Its key signs nothing else, so this shows what became of an answer that was lost.
        guard try await entrance.client.nextNonce(of: order.publicKey) <= nonce else {
            return "done; Activity has the details"
        }
        guard amount > 0 else { return "there were no certificates" }
        var values = FormValues()
        for (name, value) in order.values { values.add(value, as: name) }
        values.add("\(amount)", as: "amount")
        values.add("\(month.start)".prefix(7).description, as: "period")
        let deed = try await CertificateDeed(values, of: order.account, entrance.client, origins)
        guard let action = deed.action, deed.problems.isEmpty else {
            throw ClientFailure.refused(deed.problems.values.sorted().joined(separator: " "))
        }
        let words =
            order.values["deed"] == "use"
            ? "used for \(order.values["beneficiary"] ?? "")"
            : "transferred to "
                + (try await OrderWords.name(of: order.values["to"] ?? "", entrance.client))
        return try await entrance.store.once(order.number("order")) {
            _ = try await jobs.signer(order.account, key).submit(action, channel: .web)
            return "\(amount) kWh \(words)"
        }
    }
}
