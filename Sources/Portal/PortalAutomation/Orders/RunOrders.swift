import Client
import Localization
import Logging
import PortalCore
import Primitives
import Synchronization
import Wire
import Workflows

/// Runs standing orders when they are due, each account's in the order of their creation.
final class RunOrders: Routine {
    enum Item: Hashable, Sendable {
        case plan(DueOrders)
        case execute(DueOrders)
    }

    /// All other accounts wait for a plan.
    private static let planTimeLimit: Duration = .seconds(60)

    let schedule: Schedule = Schedule(
        "order", every: .seconds(60), atOnce: 4, timeLimit: .seconds(3_600),
        pauses: Duration.seconds(10)...Duration.seconds(600))
    private let context: PortalContext
    private let planned: Mutex<Set<DueOrders>> = Mutex([])
    private let executing: Mutex<[AccountID: DueOrders]> = Mutex([:])

    init(_ context: PortalContext) { self.context = context }

    /// All shares are computed before any order runs. Two halves then make a whole, and a transfer
    /// does not change the recipient's shares of the same month.
    func due(at now: Timestamp) async throws -> [Item] {
        let stored: [DueOrders] = try await context.store.accountsWithOrders(dueAt: now.rawValue)
        // Each finished order can move its account's earliest due time. That must not make a second
        // item, which would run the remaining orders alongside the first.
        let due: [DueOrders] = executing.withLock { executing in
            stored.map { executing[$0.account, default: $0] }
        }
        let unplanned: [DueOrders] = planned.withLock { planned in
            planned.formIntersection(due)
            return due.filter { !planned.contains($0) }
        }
        return unplanned.isEmpty ? due.map { .execute($0) } : unplanned.map { .plan($0) }
    }

    func run(_ item: Item, at now: Timestamp) async throws {
        switch item {
        case .plan(let due):
            // A failure here happens again when the order runs, and is reported then.
            try? await withTimeLimit(Self.planTimeLimit, else: "no plan in time") {
                try await self.plan(self.orders(due, at: now))
            }
            planned.withLock { _ = $0.insert(due) }
        case .execute(let due):
            executing.withLock { $0[due.account] = due }
            defer { executing.withLock { $0[due.account] = nil } }
            let orders: [StandingOrder] = try await orders(due, at: now)
            await plan(orders)
            var failure: (any Error)?
            for order in orders {
                do { try await execute(order, at: now) } catch { failure = error }
            }
            if let failure { throw failure }
        }
    }

    private func orders(_ due: DueOrders, at now: Timestamp) async throws -> [StandingOrder] {
        try await context.store.orders(of: due.account).filter { $0.next <= now.rawValue }
    }

    private func plan(_ orders: [StandingOrder]) async {
        for order in orders {
            guard case .move(let terms) = order.terms else { continue }
            _ = try? await MonthlyRun(order: order, terms: terms, context: context).plan()
        }
    }

    private func execute(_ order: StandingOrder, at now: Timestamp) async throws {
        // A request covers all that is due, so its missed runs are not made up.
        let isRequest: Bool = if case .request = order.terms { true } else { false }
        let next: UInt64 = order.terms.frequency.time(after: isRequest ? now.rawValue : order.next)
        let date: PhraseValue = isRequest ? CivilDay(now).phraseValue : order.month.phraseValue
        func settle(_ status: OrderResult.Status, _ summary: Phrase, next: UInt64) async throws {
            let phrase: Phrase = Phrase("{date}: {result}", ["date": date, "result": summary])
            try await context.store.settle(
                order, next: next, result: OrderResult(status: status, phrase: phrase))
        }
        do {
            guard let summary = try await perform(order) else {
                // The last result stays, and nobody is notified, while nothing is due.
                return try await context.store.settle(
                    order, next: next, result: order.hasFailed ? nil : order.result)
            }
            try await settle(.done, summary, next: next)
        } catch ClientFailure.refused(let reason) {
            context.logger.warning(
                "order refused", metadata: ["account": "\(order.account)", "reason": "\(reason)"])
            try await settle(.refused, reason.phrase, next: next)
        } catch let failure as ClientFailure {
            // The order stays due, and so keeps its month.
            try await settle(
                .retrying, Phrase("The network did not respond. The order will be retried."),
                next: order.next)
            throw failure
        }
    }

    /// - Returns: a summary of the result; nil if no request to a registry was due.
    private func perform(_ order: StandingOrder) async throws -> Phrase? {
        guard
            let key = try await context.keys.open(
                order.seed, at: StandingOrder.place(order.publicKey))
        else {
            throw ClientFailure.refused(
                Phrase("The order’s key is no longer available. Create the order again."))
        }
        let signer = context.signer(order.account, key)
        switch order.terms {
        case .approve: return nil
        case .move(let terms):
            return try await MonthlyRun(order: order, terms: terms, context: context).run(
                by: signer)
        case .request(let reservation, let programme, _):
            let names: [PhraseValue] = try await Trading(order.account, signer.client)
                .requestDue(of: LogIndex(reservation), programme: programme, by: signer)
                .map { .text($0.shortName) }
            guard !names.isEmpty else { return nil }
            return Phrase(
                "{certificates} requested. The facility’s owner applies at the registry next.",
                ["certificates": PhraseValue.list(names)])
        }
    }
}
