import Ledger
import LedgerSchema
import Localization
package import Primitives
import Wire

/// Whole EACs that their owner can request from a registry: active, with standing evidence, and
/// generated in periods that the programme's cadence has closed.
///
/// Energy belongs to the period in which its reading begins. If a reading is divided, as at New
/// Year, each part belongs to the period in which it begins.
package struct DueCertificates {
    /// Consecutive EACs of one owner that a programme takes.
    package struct Run {
        package let series: SeriesID
        package fileprivate(set) var eacs: ClosedRange<UInt64>
        package let owner: AccountID
        package let programme: V1.Programme
        /// From the beginning of the first reading to the end of the last one.
        package fileprivate(set) var energy: Range<Timestamp>
        /// The number of EACs by the deadline of their oldest energy; empty for other registries.
        package fileprivate(set) var deadlines: [EvidentDeadline: UInt64] = [:]
    }

    private let client: NodeClient
    private let time: Timestamp
    private let programmes: [V1.Programme]
    private var projects: [PoolID: V1.Project] = [:]
    private var duePeriods: [V1.GenerationPeriod] = []
    package private(set) var runs: [Run] = []

    /// - Parameters:
    ///   - owner: nil for all.
    ///   - series: nil for all.
    ///   - number: the programme; nil for all.
    ///   - time: when the periods must be over.
    ///   - loaded: all programmes, and some pools, if the caller has them.
    ///   - wanted: the parts of a range to examine.
    package init(
        of owner: AccountID?, series: SeriesID? = nil, programme number: UInt64?,
        at time: Timestamp,
        loaded: (programmes: [V1.Programme], pools: [PoolID: V1.Project])? = nil,
        _ client: NodeClient, wanted: (DRECRange) -> [DRECRange] = { [$0] }
    ) async throws {
        self.client = client
        self.time = time
        let all: [V1.Programme] =
            if let loaded { loaded.programmes } else { try await client.all(.programmes) }
        programmes = all.filter {
            number == nil || $0.number == number
        }
        guard !programmes.isEmpty else {
            throw ClientFailure.refused(
                Phrase("There is no such programme."), advice: "See drec programme list.")
        }
        let held = try await DueCertificates.held(by: owner, in: series, client)
            .flatMap { range, owner in wanted(range).map { (range: $0, owner: owner) } }
            .filter { $0.range.count >= WattHours.drecsPerEAC }
        projects = try await client.projects(
            held.map(\.range.series.project), adding: loaded?.pools ?? [:])
        for (range, owner) in held {
            let size = WattHours.drecsPerEAC
            let first = (range.first.rawValue + size - 2) / size + 1
            let last = range.last.rawValue / size
            guard first <= last else { continue }
            try await look(at: first...last, of: range.series, owner)
        }
    }

    /// The due MWh among these, and all others of their series up to the same month.
    ///
    /// A registry takes each period once, so MWh that are left out could not follow later.
    package func completingPeriods(of wanted: [DRECRange]) -> [DRECRange] {
        let touched: [V1.GenerationPeriod] = duePeriods.filter {
            !wanted.intersecting([$0.range]).isEmpty
        }
        let ends: [SeriesID: CivilMonth] = .init(
            touched.map { ($0.range.series, $0.lastMonth) }, uniquingKeysWith: max)
        return duePeriods.filter { period in
            ends[period.range.series].map { period.lastMonth <= $0 } == true
        }.map(\.range).merged
    }

    /// Available D-RECs, joined where one account's touch.
    private static func held(
        by owner: AccountID?, in series: SeriesID?, _ client: NodeClient
    ) async throws -> [(range: DRECRange, owner: AccountID)] {
        var held: [(range: DRECRange, owner: AccountID)] = []
        try await client.forEach(.lots(owner: owner, status: .active, series: series)) { lot in
            let owner = lot.owner
            for part in lot.parts where part.verdict == .available {
                let range = part.range
                if let before = held.last, before.owner == owner,
                    before.range.series == range.series,
                    before.range.last.rawValue + 1 == range.first.rawValue,
                    let both = DRECRange(
                        series: range.series, first: before.range.first, last: range.last)
                {
                    held[held.count - 1].range = both
                } else {
                    held.append((range, owner))
                }
            }
            return true
        }
        return held
    }

    private mutating func look(
        at eacs: ClosedRange<UInt64>, of series: SeriesID, _ owner: AccountID
    ) async throws {
        let fitting = programmes(for: series.project)
        guard !fitting.isEmpty else { return }
        guard let range = DRECRange(series: series, eacs: eacs) else { return }
        let periods: [V1.GenerationPeriod] = try await client.periods(of: range).filter {
            $0.wattHours == UInt64($0.range.energy.count)
        }
        for (programme, closed) in fitting {
            for period in periods where period.lastMonth.start < closed {
                add(period, of: owner, programme)
            }
        }
    }

    private mutating func add(
        _ period: V1.GenerationPeriod, of owner: AccountID, _ programme: V1.Programme
    ) {
        let series: SeriesID = period.range.series
        guard let eacs = period.range.eacs, period.start <= period.end else { return }
        duePeriods.append(period)
        let energy: Range<Timestamp> = period.start..<period.end
        if let run = runs.last, run.series == series, run.owner == owner,
            run.programme.number == programme.number, run.eacs.upperBound + 1 == eacs.lowerBound
        {
            runs[runs.count - 1].eacs = run.eacs.lowerBound...eacs.upperBound
            runs[runs.count - 1].energy = run.energy.joined(energy)
        } else {
            runs.append(
                Run(series: series, eacs: eacs, owner: owner, programme: programme, energy: energy))
        }
        guard programme.isAtEvident else { return }
        // East of UTC, the first reading of a vintage begins in December.
        let month: CivilMonth = max(period.firstMonth, CivilMonth(ordinal: series.vintage * 12))
        let deadline: EvidentDeadline = .init(energyAt: month.start)
        runs[runs.count - 1].deadlines[deadline, default: 0] += UInt64(eacs.count)
    }

    /// Programmes that take a project's energy, each with the end of what its cadence has closed.
    private func programmes(for id: PoolID) -> [(programme: V1.Programme, closed: Timestamp)] {
        guard let project = projects[id] else { return [] }
        return programmes.compactMap { programme in
            guard programme.accepts(project), DueCertificates.issuesByPeriod(programme),
                let months = DueCertificates.months[programme.cadence]
            else { return nil }
            let month = CivilMonth(time).ordinal
            return (programme, CivilMonth(ordinal: month - month % months).start)
        }
    }

    /// Whether a programme's certificates are requested for measured energy, by month or quarter.
    package static func issuesByPeriod(_ programme: V1.Programme) -> Bool {
        programme.priceMode != .deemed && months[programme.cadence] != nil
    }

    /// How many months a period has.
    private static let months: [ProtoCadence: UInt32] = [.monthly: 1, .quarterly: 3]
}

extension Range<Timestamp> {
    /// From the beginning of the earlier one to the end of the later one.
    fileprivate func joined(_ other: Range<Timestamp>) -> Range<Timestamp> {
        Swift.min(lowerBound, other.lowerBound)..<Swift.max(upperBound, other.upperBound)
    }
}

extension NodeClient {
    /// The first programme that issues certificates without attestation; nil if there is none.
    package func irecProgramme() async throws -> V1.Programme? {
        try await all(.programmes).first { !$0.attested && DueCertificates.issuesByPeriod($0) }
    }
}
