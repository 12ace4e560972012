package import Foundation
package import Gateway
package import Ledger
package import LedgerSchema
package import Primitives
import SwiftProtobuf
package import Wire

/// A gateway whose lists are of a few records that are at hand: filters and pages are made here.
package protocol ListedGateway: LedgerGateway {
    var listedAccounts: [AccountRecord] { get }
    var listedDevices: [DeviceRecord] { get }
    var listedProjects: [PoolRecord] { get }
    var listedLots: [LotRecord] { get }
    /// Newest first, as those below.
    var listedRedemptions: [RedemptionRecord] { get }
    var listedRetirements: [RetirementRecord] { get }
    var listedTransactions: [TransactionRecord] { get }
    /// Where a list of lots pauses, if it begins before that, without an item.
    var lotsPause: LotPosition? { get }
    /// What every list is said to have, where it is to be another number.
    var toldCount: ListCount? { get }

    /// Of whatever month, newest first.
    func reads(of device: DeviceID, before: Timestamp?, limit: Int) async throws -> [ReadRecord]
}

extension ListedGateway {
    package var toldCount: ListCount? { nil }

    package func operationState(_ id: Data, of key: PublicKey) -> OperationState {
        OperationState(entries: UInt64(listedTransactions.count), rules: 11)
    }

    package func dryRun(steps: [UnsignedStep]) -> [ProtoReceipt] {
        steps.map { _ in ProtoReceipt() }
    }

    package func accountsAffected(by subject: OversightSubject, isLifted: Bool) -> [AccountID:
        UInt64]
    { [:] }

    package func accounts(relyingOn ranges: [DRECRange]) -> [AccountID: UInt64] { [:] }
    package func sample(of plan: ProtoInspectionPlan, before entry: LogIndex?, seed: Digest)
        -> ProtoInspectionSample
    { ProtoInspectionSample() }
    package func inspections(covering ranges: [DRECRange]) -> InspectionCoverage {
        InspectionCoverage()
    }
    package func replacements(of producer: AccountID, from devices: DeviceRanges?) -> RecallScope {
        RecallScope()
    }

    package func scope(ofRecall entry: LogIndex) -> RecallScope? {
        entry == SampleMarket.recall.entry ? RecallScope() : nil
    }
    package func scope(of readings: FalseReadings) -> RecallScope { RecallScope() }

    package func openAssignments(of devices: [DeviceID]) async throws -> [OpenAssignment?] {
        devices.map { _ in nil }
    }

    package func reads(
        touching periods: [DevicePeriod], limit: Int
    ) async throws -> [[ReadRecord]] {
        var result: [[ReadRecord]] = []
        for period in periods {
            let all = try await reads(of: period.device, before: nil, limit: limit)
            result.append(
                all.filter { $0.window.start <= period.end && $0.window.end >= period.start })
        }
        return result
    }

    /// One of the first device, half met.
    package var listedReservations: [ReservationRecord] {
        var value = ProtoReservationValue()
        value.buyer = 3
        value.terms.devices = DeviceRanges([DeviceID(1)]).messages
        value.terms.target = 10
        value.terms.start = 1_640_995_200
        value.terms.end = 1_672_531_200
        value.terms.frequency = .monthly
        value.completed = 5
        value.given = 1
        value.projects = [101]
        return [ReservationRecord(entry: LogIndex(7), value: value)]
    }

    /// One that waits.
    package var listedReviews: [ReviewRecord] {
        var value = ProtoEvidenceValue()
        value.account = 3
        value.count = 1
        value.time = 1_640_995_200
        value.review = .held
        value.readsRoot = Data(repeating: 7, count: 32)
        return [ReviewRecord(entry: LogIndex(8), value: value)].compactMap { $0 }
    }

    package func list<Item: Listed>(
        _ query: ListQuery<Item>, behind position: Item.Position?, limit: Int
    ) async throws -> ListPage<Item, Item.Position> {
        listed(query, behind: position, limit: limit)
    }

    /// A page of a list, for a gateway that does something before it gives one.
    package func listed<Item: Listed>(
        _ query: ListQuery<Item>, behind position: Item.Position?, limit: Int
    ) -> ListPage<Item, Item.Position> {
        if let pause = lotsPause as? Item.Position, position.map({ $0 < pause }) ?? true {
            return ListPage(items: [], next: pause)
        }
        return ListPage(
            items(Item.self).filter { item in
                query.takes(item)
                    && (position.map { position in
                        Item.isDescending ? item.position < position : item.position > position
                    } ?? true)
            }, limit: limit, position: \.position)
    }

    private func items<Item: Listed>(_ type: Item.Type) -> [Item] {
        let lists: [[any Listed]] = [
            listedAccounts, listedDevices, listedProjects, listedLots, listedRedemptions,
            listedRetirements, listedReservations, listedReviews, listedTransactions,
            listedVerifications, listedOffers, listedCertificates, listedAttestors,
            [PolicyRecord(effective: Timestamp(0), value: .initial)], [SampleMarket.document],
            [SampleMarket.sale], [SampleMarket.recall], [SampleMarket.inspection],
            [SampleMarket.proposal],
        ]
        return lists.joined().compactMap { $0 as? Item }
    }

    package func doubleClaims(after number: UInt64, limit: Int) async throws -> [DoubleClaimRecord]
    {
        guard number == 0, let earlier = DRECRange("DREC101-2021-1..1000"),
            let later = DRECRange("DREC102-2021-1..1000")
        else { return [] }
        return [DoubleClaimRecord(.sharedMeter, earlier: earlier, later: later)]
    }

    package func programmes() async throws -> [ProgrammeRecord] {
        [
            ProgrammeRecord(
                number: 3, effective: Timestamp(1_640_995_200),
                value: .with { ($0.code, $0.title, $0.registry) = ("NJ", "New Jersey", "GATS") })
        ]
    }

    package func quote(of offer: LogIndex, units: UInt64) async throws -> QuoteRecord? {
        guard let found = listedOffers.first(where: { $0.entry == offer }), units <= 2 else {
            return nil
        }
        let gross = found.value.terms.price * units
        return QuoteRecord(
            units: units, settlement: ProtoRoutePolicy.initial.settlement(of: gross, supply: 0))
    }

    package func granules(of range: DRECRange, limit: Int) async throws -> [GranuleRecord] {
        guard range.series == listedLots.first?.range.series, range.last.rawValue <= 1_000
        else { return [] }
        return GranuleRecord.granules(
            of: range.series, offset: 0, length: 5_000, at: Timestamp(1_640_995_200))
    }

    package func verifiedEnergy(of range: DRECRange) async throws -> VerifiedEnergy? { nil }

    package func readings(behind ranges: [DRECRange], limit: Int) async throws -> [ReadWindow] {
        var windows: [ReadWindow] = []
        for range in ranges {
            windows += try await provenance(of: range)?.sources.map(\.read) ?? []
        }
        return Array(windows.prefix(limit))
    }

    package func generation(of ranges: [DRECRange]) async throws -> GenerationSummary {
        let windows = try await readings(behind: ranges, limit: .max)
        var summary = GenerationSummary()
        summary.devices = Set(windows.map(\.device)).sorted()
        if let start = windows.map(\.start).min(), let end = windows.map(\.end).max() {
            summary.period = start..<end
        }
        return summary
    }

    package func periods(of range: DRECRange) async throws -> GenerationPeriods? {
        guard let time = try await generation(of: [range]).period else { return nil }
        var answer = GenerationPeriods()
        let months = CivilMonth(time.lowerBound)...CivilMonth(time.upperBound)
        let energy = UInt64(range.energy.count)
        answer.periods = [
            .init(range: range, time: time, months: months, wattHours: energy, device: nil)
        ]
        return answer
    }

    package func reading(claim id: Digest) async throws -> ReadRecord? { nil }

    package func suspended(among devices: DeviceRanges) async throws -> [DeviceID] { [] }

    /// A search by size pauses behind the first device, and then finds the second.
    package func selection(_ criteria: DeviceCriteria) async throws -> DeviceSelection {
        var selection = DeviceSelection()
        guard criteria.leastWatts != nil else { return selection }
        if criteria.after == nil { selection.next = 1 } else { selection.devices = [DeviceID(2)] }
        return selection
    }

    package func matching(
        _ origin: EnergyOrigin, of owner: AccountID, atMost count: UInt64, after: LotPosition?
    ) async throws -> ListPage<DRECRange, LotPosition> { ListPage(items: [], next: nil) }

    package func reservedMonths(of projects: [PoolID]) async throws -> [ReservedMonth] {
        [ReservedMonth(CivilMonth(Timestamp(1_640_995_200)), WattHours(5_000), late: .zero)]
    }

    package func promises(of device: DeviceID) async throws -> [DevicePromise] {
        listedReservations.map {
            DevicePromise(
                reservation: $0.entry, buyer: AccountID($0.value.buyer),
                start: Timestamp($0.value.terms.start), end: Timestamp($0.value.terms.end))
        }
    }

    package func reservedDevices(
        of entry: LogIndex, owner: AccountID?, after last: DeviceID?, limit: Int
    ) async throws -> [ReservedDevice]? {
        guard last == nil else { return [] }
        return listedDevices.prefix(1).map { ReservedDevice($0, isGiven: true) }
    }

    package func named(_ text: String, limit: Int) async throws -> NameMatches {
        let words = NameWords.words(of: text)
        var matches = NameMatches()
        matches.accounts = Array(
            listedAccounts.filter { NameWords.fits($0.value.legalName, words) }.prefix(limit))
        var names: Set<String> = []
        for record in listedRedemptions.reversed()
        where NameWords.fits(record.value.beneficiary, words) {
            if names.insert(record.value.beneficiary).inserted {
                matches.beneficiaries.append(record)
            }
        }
        return matches
    }

    package func item<Item: NumberedItem>(_ number: UInt64) async throws -> Item? {
        items(Item.self).first { $0.position == number }
    }

    package func reads(
        of device: DeviceID, in month: CivilMonth?, before: Timestamp?, limit: Int
    ) async throws -> [ReadRecord] {
        guard let month else { return try await reads(of: device, before: before, limit: limit) }
        let found = try await reads(of: device, before: before, limit: .max)
        return Array(found.filter { CivilMonth($0.window.start) == month }.prefix(limit))
    }

    package func reads(
        by entry: LogIndex, from row: Int, limit: Int
    ) async throws -> [ReadRecord]? {
        guard try await transaction(at: entry) != nil else { return nil }
        let all = try await reads(of: DeviceID(1), before: nil, limit: .max)
        return Array(all.filter { $0.entry == entry && Int($0.row) >= row }.prefix(limit))
    }

    package func count<Item: Listed>(
        _ query: ListQuery<Item>, upTo limit: Int
    ) async throws -> ListCount {
        if let toldCount { return toldCount }
        return ListCount(of: try await list(query, behind: nil, limit: limit))
    }
}
