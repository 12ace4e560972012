package import Client
package import Ledger
import LedgerSchema
package import Primitives
import Wire

/// The transactions that replace a case's recalled D-RECs from their producer's present stock.
package struct ReplacementPlan: Sendable {
    /// An account's D-RECs of one series that one recall has marked, divided where their lots end.
    struct Debt: Sendable {
        let recall: V1.Recall
        let holder: AccountID
        let series: SeriesID
        var ranges: ArraySlice<DRECRange>

        func step(for settled: [DRECRange], giving given: [DRECRange]) -> ProtoRecall {
            var action: ProtoRecall = .init(.replace, of: recall)
            action.holder = holder.rawValue
            action.ranges = settled.map { ProtoRange($0) }
            action.replacements = given.sorted().map { ProtoRange($0) }
            return action
        }
    }

    /// Before any of the steps.
    private(set) var debts: [Debt] = []
    private(set) var steps: [ProtoRecall] = []
    private var unpaid: [Debt] = []
    private var stock: ReplacementStock = .init()

    /// - Parameter devices: the producer's choice; nil takes from all that are not paused.
    package init(_ recall: RecallCase, from devices: DeviceRanges? = nil, _ client: NodeClient)
        async throws
    {
        let producer: AccountID = recall.first.producer
        var replaced: [AccountID: UInt64] = [:]
        for one in recall.recalls where one.status.isInForce {
            for holder in try await client.get(.holders(ofRecall: one.entry)).holders
            where holder.account != producer {
                replaced[holder.account, default: 0] += holder.replacedKilowattHours
                guard one.owedKilowattHours > 0 else { continue }
                debts += Dictionary(grouping: holder.ranges, by: \.series).sorted {
                    $0.key < $1.key
                }
                .map { Debt(recall: one, holder: holder.account, series: $0, ranges: $1[...]) }
            }
        }
        guard !debts.isEmpty else { return }
        let lots: [DRECRange] = try await client.get(.replacements(of: producer, from: devices))
            .holders.flatMap(\.ranges)
        let pools: [PoolID: V1.Project] = try await client.projects(
            lots.map(\.series.project) + debts.map(\.series.project))
        stock = ReplacementStock(
            lots,
            pools: pools.mapValues {
                .init(
                    country: $0.country, grade: $0.grade ?? .declared,
                    isFacility: $0.facility != nil)
            })
        unpaid = debts
        let inEscrow: UInt64 = recall.owed - min(recall.owed, debts.flatMap(\.ranges).kilowattHours)
        allocate(upTo: shares(after: replaced, inEscrow: inEscrow))
        // A share that fits none of its holder's debts goes to the others.
        if inEscrow == 0 { allocate(upTo: [:]) }
    }

    /// The D-RECs that a holder gets, or all holders.
    package func given(to holder: AccountID? = nil) -> [DRECRange] {
        steps.filter { holder == nil || $0.holder == holder?.rawValue }.flatMap(\.replacements)
            .compactMap { DRECRange($0) }.merged
    }

    /// - Parameter inEscrow: the kWh of paid sales, whose share is kept until they are delivered.
    private func shares(after replaced: [AccountID: UInt64], inEscrow: UInt64) -> [AccountID:
        UInt64]
    {
        var trial: ReplacementPlan = self
        trial.allocate(upTo: [:])
        var owed: [AccountID: UInt64] = [:]
        for debt in debts { owed[debt.holder, default: 0] += Array(debt.ranges).kilowattHours }
        let holders: [AccountID] = owed.keys.sorted()
        let claims: [ProportionalShares.Claim] = holders.map {
            .init(replaced: replaced[$0, default: 0], owed: owed[$0, default: 0])
        }
        let spare: UInt64 = min(inEscrow, trial.stock.lots.kilowattHours)
        let shares: [UInt64] = ProportionalShares.divide(
            trial.given().kilowattHours + spare,
            among: claims + [.init(replaced: 0, owed: inEscrow)])
        return Dictionary(uniqueKeysWithValues: zip(holders, shares))
    }

    /// - Parameter shares: a holder without one has no limit.
    private mutating func allocate(upTo shares: [AccountID: UInt64]) {
        var left: [AccountID: UInt64] = shares
        let bySeries: [SeriesID: [Int]] = Dictionary(grouping: unpaid.indices) { unpaid[$0].series }
        // The hardest debts choose first.
        let order: [SeriesID] = bySeries.keys.sorted { stock.rank(of: $0) > stock.rank(of: $1) }
        for series in order {
            let indices: [Int] = bySeries[series, default: []]
            var amounts: [UInt64] = []
            for debt in indices.map({ unpaid[$0] }) {
                let owed: UInt64 = Array(debt.ranges).kilowattHours
                let amount: UInt64 = min(left[debt.holder, default: .max], owed)
                left[debt.holder]? -= amount
                amounts.append(amount)
            }
            let given: [[DRECRange]] = stock.take(amounts, replacing: series)
            for (position, debt) in indices.enumerated() {
                left[unpaid[debt].holder]? += amounts[position] - given[position].kilowattHours
                addSteps(for: debt, giving: given[position])
            }
        }
    }

    private mutating func addSteps(for debt: Int, giving lots: [DRECRange]) {
        var rest: ArraySlice<DRECRange> = lots.sorted()[...]
        while !rest.isEmpty {
            let amount: UInt64 = min(unpaid[debt].ranges.nextBatch, rest.nextBatch)
            let settled: [DRECRange] = unpaid[debt].ranges.take(amount)
            steps.append(unpaid[debt].step(for: settled, giving: rest.take(amount)))
        }
    }
}

extension ArraySlice<DRECRange> {
    /// The kWh of the first ranges of one series, as many as one transaction takes.
    fileprivate var nextBatch: UInt64 {
        Array(prefix(LedgerLimits.rangesPerAction).prefix { $0.series == first?.series })
            .kilowattHours
    }
}
