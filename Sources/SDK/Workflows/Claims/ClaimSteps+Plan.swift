import Claims
import Client
import Ledger
import LedgerSchema
package import Localization
package import Primitives
import SwiftProtobuf
import Verifier
import Wire

/// Planning, which signs nothing.
extension ClaimSteps {
    /// Chooses certificates for the consumption that is still open, and saves the plan.
    ///
    /// - Parameter contribute: the kWh outside the policy to redeem, with those of earlier plans.
    package func plan(contributing contribute: UInt64, notes: [Phrase]) async throws -> ClaimPlan {
        let file: ClaimFile = try folder.claim()
        let all: [V1.Redemption] = try await redemptions(during: file.claim)
        let counted: [V1.Redemption] = all.filter(file.counts)
        let standing: ClaimStanding = try await standing(of: file)
        if standing.isKnown || counted.contains(where: { $0.claim == file.id }) {
            try folder.keep(file)
        }
        let holdings: [Standing.Part] = try await held()
        var planner: ClaimPlanner = ClaimPlanner(
            client: client, loader: try await ProofLoader(client),
            lots: holdings.filter { $0.verdict == .available }, tally: ClaimTally(file))
        planner.tally.record = try expectedRecord(binding: counted)
        planner.tally.doubted = counted.unprovenDoubts.map(DoubtedRun.init)
        try await planner.loader.count(counted.flatMap(\.ranges).merged, in: &planner.tally)
        let markets: [ClaimPlan.Market] = try await planner.selectInEachMarket()
        let given: UInt64 = counted.filter { ClaimFile.isContribution($0.purpose) }
            .flatMap(\.ranges).kilowattHours
        if contribute > given { try await planner.contribute(contribute - given) }
        var plan: ClaimPlan = ClaimPlan(
            account: account, contribute: contribute, markets: markets,
            redemptions: planner.redemptions, known: all.map(\.entry.rawValue),
            devices: DeviceRanges(planner.chosenDevices).runs,
            outsidePolicy: planner.outside.kilowattHours,
            forecast: ClaimReport(
                planner.tally,
                try folder.declarations(for: planner.tally.countries, standard: standardFactors)),
            notes: notes, droppedSites: try droppedSites(of: file))
        let actions: [ProtoRecordClaim] = standing.records(
            counting: counted, isRedeeming: !plan.redemptions.isEmpty)
        if !actions.isEmpty {
            plan.recording = ClaimPlan.Recording(
                replaces: actions.contains { !$0.replaces.isEmpty },
                redemptions: actions.flatMap(\.redemptions),
                kilowattHours: counted.filter { $0.claim == nil }.flatMap(\.ranges).kilowattHours)
        }
        let similar: [V1.Redemption] = try await redemptions(resembling: file.claim)
        plan.findings = Self.findings(
            others: similar.filter { !file.counts($0) }.flatMap(\.ranges).kilowattHours,
            suspended: planner.suspended.count)
        if let warning = holdings.filter(\.isFromSuspendedSource).warning() {
            plan.findings.append(warning)
        }
        try folder.save(plan, as: ClaimPlan.fileName)
        return plan
    }

    /// The ledger's record, once the plan is confirmed.
    private func expectedRecord(binding counted: [V1.Redemption]) throws -> ClaimRecord {
        let later: [LogIndex] = counted.filter { ClaimFile.id(in: $0.purpose) == nil }.map(\.entry)
        guard later.count <= LedgerLimits.bindingsPerClaim else {
            throw ClientFailure.refused(
                Phrase(
                    """
                    A claim can take {limit} earlier redemptions at most. Choose a shorter \
                    period.
                    """,
                    ["limit": LedgerLimits.bindingsPerClaim]))
        }
        return ClaimRecord(expecting: Set(later), of: account)
    }

    /// - Parameter others: the kWh that are redeemed for the same time, but do not count.
    private static func findings(others: UInt64, suspended: Int) -> [Phrase] {
        var findings: [Phrase] = []
        if others > 0 {
            findings.append(
                Phrase(
                    """
                    {amount} kWh are already redeemed for this beneficiary under another claim, \
                    spelling or period. They do not count here: check that you are not covering \
                    the same consumption twice.
                    """,
                    ["amount": others]))
        }
        if suspended > 0 {
            findings.append(
                Phrase(
                    """
                    The energy of {count} device is not chosen, because it or its owner is \
                    suspended.
                    """,
                    plural:
                        """
                        The energy of {count} devices is not chosen, because they or their \
                        owners are suspended.
                        """,
                    count: suspended))
        }
        return findings
    }
}

private struct ClaimPlanner {
    let client: NodeClient
    let loader: ProofLoader
    let lots: [Standing.Part]
    var tally: ClaimTally
    var redemptions: [ClaimPlan.Redemption] = []
    var suspended: Set<DeviceID> = []
    var chosenDevices: Set<DeviceID> = []
    var checked: Set<DeviceID> = []
    /// The D-RECs that are eligible, or have energy of a suspended device.
    var notToContribute: [DRECRange] = []

    var outside: [DRECRange] { lots.map(\.range).merged.subtracting(notToContribute.merged) }

    mutating func selectInEachMarket() async throws -> [ClaimPlan.Market] {
        let countries: [PoolID: CountryCode] = try await client.countries(
            of: lots.map(\.range.series.project))
        var found: [ClaimPlan.Market] = []
        for market in tally.markets {
            // A local year reaches into the vintages beside it.
            let years: [Int] = [
                market.window.lowerBound - Seconds.zone, market.window.upperBound + Seconds.zone,
            ].map { CivilDay($0.timestamp).year }
            let held: [DRECRange] = lots.map(\.range).filter {
                market.members.contains(countries[$0.series.project]?.description ?? "")
                    && (years[0]...years[1]).contains(Int($0.series.vintage))
            }
            var selector: MarketSelector = MarketSelector(market)
            var proved: HeldEnergy = HeldEnergy()
            try await loader.forEachPart(of: held.merged) { statement in
                try await checkDevices(of: statement)
                let energy: [ProvedEnergy] = try loader.devices.energy(of: statement)
                selector.add(energy, without: suspended)
                proved.add(energy, of: statement)
            }
            let (ranges, score) = selector.select()
            notToContribute += selector.eligible
            found.append(
                .init(
                    countries: market.members.sorted(), kilowattHours: ranges.kilowattHours,
                    score: score, excluded: selector.excluded))
            chosenDevices.formUnion(try proved.count(ranges, in: &tally, location: market.location))
            try await count(ranges.subtracting(proved.ranges), location: market.location)
            addRedemptions(of: ranges, location: market.location, isContribution: false)
        }
        return found
    }

    /// Takes the oldest D-RECs outside the policy, and a registry's certificates only whole.
    mutating func contribute(_ kilowattHours: UInt64) async throws {
        let official: [DRECRange] = lots.filter { $0.notes.contains(.registryNumber) }.map(\.range)
        while true {
            let whole: [DRECRange] = CertificateChoice(
                kilowattHours - kilowattHours % WattHours.drecsPerEAC,
                from: outside.intersecting(official).wholeMegawattHours, for: .redemption
            ).ranges
            let chosen: [DRECRange] =
                (whole
                + CertificateChoice(
                    kilowattHours - whole.kilowattHours, from: outside.subtracting(official),
                    for: .redemption
                ).ranges).merged
            guard chosen.kilowattHours == kilowattHours else {
                throw ClientFailure.refused(
                    Phrase(
                        "Only {amount} kWh more can be contributed.",
                        ["amount": chosen.kilowattHours]))
            }
            let before: Int = notToContribute.count
            try await loader.forEachPart(of: chosen) { try await checkDevices(of: $0) }
            if notToContribute.count == before {
                try await count(chosen, location: "")
                return addRedemptions(
                    of: chosen, location: tally.markets[0].location, isContribution: true)
            }
        }
    }

    private mutating func checkDevices(of statement: ProofStatement) async throws {
        let new: [DeviceID] = statement.sourceDevices.filter { checked.insert($0).inserted }
        try await loader.load(devices: new)
        suspended.formUnion(try await client.suspended(among: new))
        guard !suspended.isEmpty else { return }
        notToContribute +=
            statement.sources.filter { suspended.contains($0.device) }.compactMap {
                DRECRange(
                    series: statement.ranges[0].series,
                    touching: $0.offset..<$0.offset + $0.share.rawValue)
            }.merged
    }

    /// - Parameter location: empty for a contribution.
    private mutating func count(_ ranges: [DRECRange], location: String) async throws {
        chosenDevices.formUnion(try await loader.count(ranges, in: &tally, planned: location))
    }

    /// Divides ranges into transactions within the ledger's limits.
    private mutating func addRedemptions(
        of ranges: [DRECRange], location: String, isContribution: Bool
    ) {
        for batch in Holdings.portions(of: lots.map(\.range).intersecting(ranges)) {
            redemptions.append(
                .init(
                    location: location, contribution: isContribution,
                    kilowattHours: batch.kilowattHours, ranges: batch.map(\.description)))
        }
    }
}

extension [V1.Redemption] {
    /// Their D-RECs that a suspension, a ban or a recall puts in doubt now, ascending.
    package var unprovenDoubts: [DRECRange] {
        flatMap(\.parts).filter(\.hasUnprovenDoubt).map(\.range)
            .merged
    }
}
