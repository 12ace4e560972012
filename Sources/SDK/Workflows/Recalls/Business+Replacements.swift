import Client
import Ledger
import LedgerSchema
import Localization
import Primitives
import Wire

/// Gives holders a producer's D-RECs for their recalled ones.
extension Business {
    /// An account's D-RECs of one series that one recall has marked, divided where their lots end.
    private struct Debt {
        let recall: V1.Recall
        let holder: AccountID
        let series: SeriesID
        let ranges: [DRECRange]
    }

    func replaceRecalled(_ input: inout RequestReader) async throws -> Outcome {
        let recall: RecallCase = try await recallCase(&input)
        let debts: [Debt] = try await debts(of: recall)
        // Doubted D-RECs would be no replacement, although the ledger would take them.
        var stock: [DRECRange] = try await Holdings(of: recall.first.producer, client).ranges
        let pools: [PoolID: V1.Project] = try await client.projects(
            stock.map(\.series.project) + debts.map(\.series.project))
        func grade(_ series: SeriesID) -> ProtoGrade { pools[series.project]?.grade ?? .declared }
        // The weakest D-RECs that fit go first, and the hardest debts choose first.
        stock.sort {
            (grade($0.series), $0.series.vintage, $0) < (grade($1.series), $1.series.vintage, $1)
        }
        let ordered: [Debt] = debts.sorted {
            (grade($0.series), $0.series.vintage) > (grade($1.series), $1.series.vintage)
        }
        var replaced: UInt64 = 0
        for debt in ordered {
            replaced += try await settle(debt, from: &stock) {
                pools[$0.project]?.country == pools[debt.series.project]?.country
                    && $0.vintage >= debt.series.vintage && grade($0) >= grade(debt.series)
            }
        }
        let left: UInt64 = debts.reduce(0) { $0 + $1.ranges.kilowattHours } - replaced
        let shortage: Phrase = Phrase(
            """
            {amount} kWh are still owed: the producer has no more available certificates of the \
            same country, a year as late and a grade as high.
            """, ["amount": left])
        guard replaced > 0 else { throw ClientFailure.refused(shortage) }
        let done: Phrase = Phrase("{amount} kWh are replaced.", ["amount": replaced])
        return Outcome(
            number: recall.number, message: left == 0 ? done : Phrase(sentences: [done, shortage]))
    }

    /// All debts for the producer, and its own for a holder; never empty.
    private func debts(of recall: RecallCase) async throws -> [Debt] {
        let isProducer: Bool = account == recall.first.producer
        var debts: [Debt] = []
        for one in recall.recalls where one.owedKilowattHours > 0 {
            for holder in try await client.get(.holders(ofRecall: one.entry)).holders
            where (isProducer ? holder.account != account : holder.account == account) {
                debts += Dictionary(grouping: holder.ranges, by: \.series).sorted {
                    $0.key < $1.key
                }
                .map { Debt(recall: one, holder: holder.account, series: $0, ranges: $1) }
            }
        }
        guard !debts.isEmpty else {
            throw ClientFailure.refused(
                isProducer
                    ? Phrase("You owe nothing for this recall.")
                    : Phrase("This recall owes you nothing."))
        }
        let due: [Debt] = debts.filter { isProducer || $0.recall.status == .final }
        guard !due.isEmpty else {
            throw ClientFailure.refused(
                Phrase("A holder can take replacements once the recall is final."))
        }
        return due
    }

    /// - Parameter stock: lots in the order in which they are given; those given are removed.
    /// - Returns: the kWh that were replaced.
    private func settle(_ debt: Debt, from stock: inout [DRECRange], fits: (SeriesID) -> Bool)
        async throws -> UInt64
    {
        let limit: Int = LedgerLimits.rangesPerAction
        var owed: [DRECRange] = debt.ranges
        var replaced: UInt64 = 0
        while true {
            let wanted: [DRECRange] = Array(owed.prefix(limit))
            let given: [DRECRange] = Array(stock.filter { fits($0.series) }.prefix(limit))
                .first(kilowattHours: wanted.kilowattHours).sorted()
            guard !given.isEmpty else { return replaced }
            let settled: [DRECRange] = wanted.first(kilowattHours: given.kilowattHours)
            var action: ProtoRecall = ProtoRecall(.replace, of: debt.recall)
            action.holder = debt.holder.rawValue
            action.ranges = settled.map { ProtoRange($0) }
            action.replacements = given.map { ProtoRange($0) }
            try await submit(.recall(action))
            replaced += given.kilowattHours
            owed = owed.subtracting(settled)
            stock = stock.flatMap { [$0].subtracting(given) }
        }
    }
}
