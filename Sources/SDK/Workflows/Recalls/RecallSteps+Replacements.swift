import Client
import Ledger
import LedgerSchema
import Localization
import Primitives
import Wire

/// Gives holders a producer's D-RECs for their recalled ones, or waives them.
extension RecallSteps {
    /// The part of a plan that this account can sign.
    private struct Settlement {
        let steps: [ProtoRecall]
        let owed: UInt64
        let isWaiver: Bool

        var amount: UInt64 { steps.reduce(0) { $0 + $1.ranges.kilowattHours } }

        var shortage: [Phrase] {
            guard amount < owed else { return [] }
            return [
                Phrase(
                    """
                    {amount} kWh are still owed. The holders share the producer’s available \
                    certificates of the same country, a year as late and a grade as high, apart \
                    from those of paused devices.
                    """, ["amount": owed - amount])
            ]
        }
    }

    func replace(_ input: inout RequestReader) async throws -> Summary {
        let settlement: Settlement = try await settlement(&input)
        if isFirstRound { plan.consequences = try await consequences(of: settlement) }
        try await plan.add(asManyAsFit: settlement.steps.map { .init(.recall($0)) })
        return Summary { receipts in
            let amount: UInt64 = receipts.flatMap { $0.events.all(V1.RecallChanged.self) }
                .flatMap(\.ranges).kilowattHours
            let done: Phrase =
                settlement.isWaiver
                ? Phrase("{amount} kWh are settled.", ["amount": amount])
                : Phrase("{amount} kWh are replaced.", ["amount": amount])
            return Phrase(sentences: [done] + settlement.shortage)
        }
    }

    /// Names who gets which D-RECs.
    private func consequences(of settlement: Settlement) async throws -> Phrase {
        guard !settlement.isWaiver else {
            return Phrase(
                "You waive the replacements for {amount} kWh. This cannot be undone.",
                ["amount": settlement.amount])
        }
        let byHolder: [AccountID: [ProtoRecall]] = Dictionary(grouping: settlement.steps) {
            AccountID($0.holder)
        }
        let shown: [AccountID] = Array(byHolder.keys.sorted().prefix(Self.holdersNamed))
        let names: AccountNames = try await client.names(of: shown)
        let shares: [Phrase] = shown.map { holder in
            let ranges: [DRECRange] = byHolder[holder, default: []].flatMap(\.replacements)
                .compactMap { DRECRange($0) }.merged
            let texts: [String] =
                ranges.prefix(3).map(\.description) + (ranges.count > 3 ? ["…"] : [])
            return Phrase(
                "{name} gets {amount} kWh: {ranges}.",
                [
                    "name": PhraseValue.user(names[holder]), "amount": ranges.kilowattHours,
                    "ranges": texts.joined(separator: ", "),
                ])
        }
        let total = Phrase(
            "The producer gives up {amount} kWh in all, even if the recall is dismissed later.",
            ["amount": settlement.amount])
        return Phrase(sentences: shares + [total])
    }

    /// In the first round it has at least one step.
    private func settlement(_ input: inout RequestReader) async throws -> Settlement {
        let recall: RecallCase = try await recallCase(&input)
        let isProducer: Bool = account == recall.first.producer
        let isWaiver: Bool = input.flag(.settled) ?? false
        let devices: DeviceRanges? = input.devices()
        if isWaiver, isProducer {
            input.invalid.problems[.settled] = Phrase("Only a holder can waive what it is owed.")
        }
        if devices != nil, !isProducer {
            input.invalid.problems[.devices] = Phrase("Only the producer chooses the devices.")
        }
        try input.invalid.check()
        let plan: ReplacementPlan = try await .init(recall, from: devices, client)
        let debts: [ReplacementPlan.Debt] = try due(among: plan.debts, of: recall)
        let recalls: Set<UInt64> = .init(debts.map(\.recall.entry.rawValue))
        var steps: [ProtoRecall] = plan.steps.filter {
            isProducer || $0.holder == account.rawValue && recalls.contains($0.recall)
        }
        if isWaiver {
            steps = debts.flatMap { debt in
                Array(debt.ranges).batched(upTo: LedgerLimits.rangesPerAction).map {
                    debt.step(for: $0, giving: [])
                }
            }
        }
        let settlement: Settlement = .init(
            steps: steps, owed: debts.flatMap(\.ranges).kilowattHours, isWaiver: isWaiver)
        guard !steps.isEmpty || !isFirstRound else {
            throw ClientFailure.refused(Phrase(sentences: settlement.shortage))
        }
        return settlement
    }

    /// All debts for the producer, and its own final ones for a holder.
    private func due(among debts: [ReplacementPlan.Debt], of recall: RecallCase) throws
        -> [ReplacementPlan.Debt]
    {
        if account == recall.first.producer {
            guard debts.isEmpty, isFirstRound else { return debts }
            throw ClientFailure.refused(
                recall.owed > 0
                    ? Phrase("The rest is in paid sales. Deliver them, and then replace it.")
                    : Phrase("You owe nothing for this recall."))
        }
        let own: [ReplacementPlan.Debt] = debts.filter { $0.holder == account }
        guard !own.isEmpty || !isFirstRound else {
            throw ClientFailure.refused(Phrase("This recall owes you nothing."))
        }
        let due: [ReplacementPlan.Debt] = own.filter { $0.recall.status == .final }
        guard !due.isEmpty || !isFirstRound else {
            throw ClientFailure.refused(
                Phrase("A holder can take replacements once the recall is final."))
        }
        return due
    }
}
