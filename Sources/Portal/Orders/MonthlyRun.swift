import Catalogue
import Client
import Ledger
import Localization
import Primitives
import Wire
import Workflows

/// One month of an order that redeems or transfers, in as many transactions as its lots need.
struct MonthlyRun {
    /// Longer than any outage after which an order resumes.
    private static let rememberedSeconds: UInt64 = 400 * 86_400

    let order: StandingOrder
    let terms: MonthlyOrder
    let authenticator: Authenticator
    private var client: NodeClient { authenticator.client }
    private var trading: Trading { Trading(order.account, client) }

    /// The kWh to move this month, as they were first computed.
    ///
    /// - Returns: nil if version 0.6.0 has already run this month.
    func plan() async throws -> UInt64? {
        let operation = Outbox.Operation(number: order.number("plan \(order.publicKey.hex)"))
        let plan = try await authenticator.outbox.once(
            operation, recovered: { _ in "0" }, work: amount)
        let numbers = (plan ?? "").split(separator: " ").compactMap { UInt64($0) }
        // Version 0.6.0 stored the nonce that the month's only transaction would use.
        if numbers.count == 2 {
            let next = try await client.nextNonce(of: order.publicKey).rawValue
            if next > numbers[1], next >> 32 == 0 { return nil }
        }
        return numbers.first ?? 0
    }

    private func amount() async throws -> String {
        // After a restore the first plan is lost, and a new one would count later energy.
        if try await authenticator.outbox.isOnLedger(step(0)) { return "0" }
        return "\(terms.amount(of: try await trading.lots(for: terms)))"
    }

    /// - Returns: a summary of the result.
    func run(by signer: Signer) async throws -> Phrase {
        guard let goal = try await plan() else {
            return Phrase("The activity page has the details.")
        }
        var lots: ArraySlice<DRECRange>?
        var moved: UInt64 = 0
        for number in 0... {
            let result: String?
            do {
                result = try await authenticator.outbox.once(step(number), recovered: kilowattHours)
                {
                    guard moved < goal else { return "0" }
                    var rest = if let lots { lots } else { try await trading.lots(for: terms)[...] }
                    let ranges = Holdings.portion(of: &rest, upTo: goal - moved)
                    lots = rest
                    if !ranges.isEmpty { try await move(ranges, by: signer) }
                    return "\(ranges.kilowattHours)"
                }
            } catch ClientFailure.refused(let reason) where moved > 0 {
                let progress = Phrase(
                    "The order stopped after {moved} of {goal} kWh.",
                    ["moved": moved, "goal": goal])
                throw ClientFailure.refused(Phrase(sentences: [progress, reason.phrase]))
            }
            guard let count = result.flatMap({ UInt64($0) }), count > 0 else { break }
            moved += count
        }
        return moved > 0 ? try await summary(moved) : Phrase("There were no certificates.")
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

    private func kilowattHours(of done: Outbox.Done) async throws -> String {
        switch try await client.get(.entry(done.entry)).action {
        case .redeem(let action): "\(action.ranges.kilowattHours)"
        case .trade(let action): "\(action.ranges.kilowattHours)"
        default: "0"
        }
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
