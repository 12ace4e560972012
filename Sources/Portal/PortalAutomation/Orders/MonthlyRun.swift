import Client
import Ledger
import LedgerSchema
import Localization
import PortalCore
import Primitives
import Wire
import Workflows

/// One month of an order that redeems or transfers, in as many transactions as its lots need.
struct MonthlyRun {
    /// Longer than any outage after which an order resumes.
    private static let rememberedSeconds: UInt64 = 400 * 86_400

    let order: StandingOrder
    let terms: MonthlyOrder
    let context: PortalContext
    private var client: NodeClient { context.client }
    private var trading: Trading { Trading(order.account, client) }

    /// The kWh to move this month, as they were first computed.
    ///
    /// - Returns: nil if version 0.6.0 has already run this month.
    func plan() async throws -> UInt64? {
        let operation = Outbox.Operation(number: order.number("plan \(order.publicKey.hex)"))
        let plan: OrderAmount? = try await context.outbox.once(
            operation, recovered: { _ in OrderAmount(0) }, work: computeAmount
        ).result
        if let nonce = plan?.nonce {
            let next = try await client.nextNonce(of: order.publicKey).rawValue
            if next > nonce, next >> 32 == 0 { return nil }
        }
        return plan?.kilowattHours ?? 0
    }

    private func computeAmount() async throws -> OrderAmount {
        // After a restore the first plan is lost, and a new one would count later energy.
        if try await context.outbox.isOnLedger(step(0)) { return OrderAmount(0) }
        return OrderAmount(terms.amount(of: try await available()))
    }

    /// Leaves a facility's energy to the order that requests its I-RECs, while a MWh can still
    /// grow.
    private func available() async throws -> [DRECRange] {
        let lots: [DRECRange] = try await trading.lots(for: terms, in: order.month)
        var kept: [DRECRange] = []
        for case .request(let number, _, _) in try await context.store.orders(of: order.account)
            .map(\.terms)
        {
            let reservation: V1.Reservation = try await client.get(.reservation(LogIndex(number)))
            let pools: [PoolID: V1.Project] = try await client.projects(reservation.projects)
            let own: [DRECRange] = lots.filter { pools[$0.series.project]?.facility != nil }
            kept +=
                ProtoReservationValue(reservation).isOver(at: trading.now)
                ? own.wholeMegawattHours : own
        }
        return lots.sorted().subtracting(kept.merged)
    }

    /// - Returns: a summary of the result.
    func run(by signer: Signer) async throws -> Phrase {
        guard let goal = try await plan() else {
            return Phrase("The activity page has the details.")
        }
        var lots: ArraySlice<DRECRange>?
        var moved: UInt64 = 0
        for number in 0... {
            let outcome: Outbox.Outcome<OrderAmount>
            do {
                outcome = try await context.outbox.once(step(number), recovered: amount(of:)) {
                    guard moved < goal else { return OrderAmount(0) }
                    var rest =
                        if let lots { lots } else {
                            try await trading.choose(
                                goal - moved, from: available(), for: terms, in: order.month)[...]
                        }
                    let ranges = Holdings.portion(of: &rest, upTo: goal - moved)
                    lots = rest
                    if !ranges.isEmpty { try await move(ranges, by: signer) }
                    return OrderAmount(ranges.kilowattHours)
                }
            } catch ClientFailure.refused(let reason) where moved > 0 {
                let progress = Phrase(
                    "The order stopped after {moved} of {goal} kWh.",
                    ["moved": moved, "goal": goal])
                throw ClientFailure.refused(Phrase(sentences: [progress, reason.phrase]))
            }
            guard let count = outcome.result?.kilowattHours, count > 0 else { break }
            moved += count
        }
        let result: Phrase =
            moved > 0 ? try await summary(moved) : Phrase("There were no certificates.")
        guard case .redeem = terms.destination, !terms.takesAnyYear else { return result }
        let older: UInt64 = try await client.totals(TotalsQuery(order.account)).vintages.filter {
            $0.vintage < CivilDay(order.month.start).year
        }.reduce(0) { $0 + $1[.available] }
        guard older > 0 else { return result }
        return Phrase(
            "{result} ({amount} kWh of earlier years are left for you to redeem)",
            ["result": result, "amount": older])
    }

    private func summary(_ moved: UInt64) async throws -> Phrase {
        switch terms.destination {
        case .redeem(let claim):
            return Phrase(
                "{amount} kWh redeemed for {name}",
                ["amount": moved, "name": PhraseValue.user(claim.beneficiary)])
        case .transfer(let recipient):
            var name = recipient.text
            if case .account(let id) = recipient { name = try await client.get(.account(id)).name }
            return Phrase(
                "{amount} kWh transferred to {name}",
                ["amount": moved, "name": PhraseValue.user(name)])
        }
    }

    private func step(_ number: Int) -> Outbox.Operation {
        let action: ActionName = if case .redeem = terms.destination { .redeem } else { .trade }
        return Outbox.Operation(
            number: order.number("step \(number) \(order.publicKey.hex)"),
            scope: Outbox.Scope(key: order.publicKey, account: order.account, action: action),
            seconds: MonthlyRun.rememberedSeconds)
    }

    private func amount(of entry: LogIndex) async throws -> OrderAmount {
        OrderAmount(try await client.kilowattHours(movedBy: entry))
    }

    private func move(_ ranges: [DRECRange], by signer: Signer) async throws {
        do {
            let action = try await trading.action(of: terms, moving: ranges, for: order.month)
            _ = try await signer.submit(action, channel: .web)
        } catch let invalid as InvalidRequest {
            throw ClientFailure.refused(invalid.phrase)
        }
    }
}
