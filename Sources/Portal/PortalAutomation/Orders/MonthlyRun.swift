import Client
import Foundation
import GRDB
import Ledger
import LedgerSchema
import Localization
import PortalCore
import Primitives
import Wire
import Workflows

/// One month of an order that redeems or transfers.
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
        let number: [UInt8] = order.number("plan \(order.publicKey.hex)")
        guard let words = try await context.store.sentForm(number) else {
            let amount: UInt64 = try await wasRun() ? 0 : terms.amount(of: available())
            try await context.store.write(
                """
                INSERT OR REPLACE INTO sent_form
                VALUES (\(Data(number)), \(String(amount)), \(context.clock.seconds))
                """)
            return amount
        }
        let stored: [UInt64] = words.compactMap { UInt64($0) }
        // That version also stored the nonce that the month's only transaction would use.
        if let nonce = stored.dropFirst().first {
            let next: UInt64 = try await client.nextNonce(of: order.publicKey).rawValue
            if next > nonce, next >> 32 == 0 { return nil }
        }
        return stored.first ?? 0
    }

    /// Whether a restore has lost a run that the ledger does not know as an operation: one of
    /// single steps, or one whose id has expired. The order's key signs nothing but its runs.
    private func wasRun() async throws -> Bool {
        if try await context.outbox.hasSingleSteps(journal) { return true }
        let expired: UInt64 = context.clock.seconds - LedgerLimits.operationSeconds
        guard order.next <= expired else { return false }
        var isFound: Bool = false
        try await client.forEach(.transactions(account: order.account, action: action)) { entry in
            guard entry.time.rawValue >= order.next else { return false }
            let isOwn: Bool = entry.signers.first?.publicKey == order.publicKey
            isFound = isOwn && entry.time.rawValue <= expired
            return !isFound
        }
        return isFound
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
        let own: AccountID = try await client.find(.key(order.publicKey))?.account ?? order.account
        let operation: OperationRequest = context.outbox.request(
            "monthly-order", key: "order \(order.id) \(order.publicKey.hex) \(order.month.ordinal)",
            roles: .trading, from: own, journal: journal)
        let moved: UInt64
        do {
            moved = try await terms.run(
                goal, in: order.month, as: operation, by: signer, from: available)
        } catch let invalid as InvalidRequest {
            throw ClientFailure.refused(invalid.phrase)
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

    private var action: ActionName {
        if case .redeem = terms.destination { .redeem } else { .trade }
    }

    private var journal: JournalKey {
        var key: JournalKey = .init(
            number: order.number("month \(order.publicKey.hex)"),
            scope: .init(key: order.publicKey, account: order.account, action: action))
        key.seconds = Self.rememberedSeconds
        key.stepNumber = { [order] in order.number("step \($1) \(order.publicKey.hex)") }
        return key
    }
}
