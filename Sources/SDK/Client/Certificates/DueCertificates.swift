import Ledger
import Localization
package import Primitives
import Wire

/// Whole EACs that their owner can request from a registry: active, with standing evidence, and
/// generated in periods that the programme's cadence has closed.
///
/// Energy belongs to the period in which its reading begins, as in a device's months.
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

    /// When the energy of one EAC was generated.
    private struct Period {
        let eac: UInt64
        var energy: Range<Timestamp>
        /// When its latest reading begins.
        var latest: Timestamp
    }

    /// EACs that one question is about.
    private static let atOnce = 100

    private let client: NodeClient
    private let time: Timestamp
    private let programmes: [V1.Programme]
    private var projects: [PoolID: V1.Project] = [:]
    package private(set) var runs: [Run] = []

    /// - Parameters:
    ///   - owner: nil for all.
    ///   - series: nil for all.
    ///   - number: the programme; nil for all.
    ///   - time: when the periods must be over.
    ///   - loaded: all programmes, and some pools, if the caller has them.
    ///   - wanted: the parts of a range to examine. Each costs as much as it has readings.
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
        var periods: [Period] = []
        for first in stride(
            from: eacs.lowerBound, through: eacs.upperBound, by: DueCertificates.atOnce)
        {
            let last = min(eacs.upperBound, first + UInt64(DueCertificates.atOnce) - 1)
            periods += try await self.periods(of: first...last, series)
        }
        for (programme, closed) in fitting {
            for period in periods where period.latest < closed {
                if let run = runs.last, run.series == series, run.owner == owner,
                    run.programme.number == programme.number, run.eacs.upperBound + 1 == period.eac
                {
                    runs[runs.count - 1].eacs = run.eacs.lowerBound...period.eac
                    runs[runs.count - 1].energy = run.energy.joined(period.energy)
                } else {
                    runs.append(
                        Run(
                            series: series, eacs: period.eac...period.eac, owner: owner,
                            programme: programme, energy: period.energy))
                }
                guard programme.isAtEvident else { continue }
                let deadline = EvidentDeadline(energyAt: period.energy.lowerBound)
                runs[runs.count - 1].deadlines[deadline, default: 0] += 1
            }
        }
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

    /// Periods of the EACs that have all of their evidence.
    private func periods(
        of eacs: ClosedRange<UInt64>, _ series: SeriesID
    ) async throws -> [Period] {
        guard let range = DRECRange(series: series, eacs: eacs) else { return [] }
        let energy = try await EnergyShares(of: range, client)
        guard energy.total == UInt64(range.energy.count) else {
            // Some of them lack evidence: which, smaller questions tell.
            guard eacs.lowerBound < eacs.upperBound else { return [] }
            let middle = (eacs.lowerBound + eacs.upperBound) / 2
            return try await periods(of: eacs.lowerBound...middle, series)
                + periods(of: middle + 1...eacs.upperBound, series)
        }
        var found: [Period] = []
        var place = range.energy.lowerBound
        let unit = WattHours.drecsPerEAC * WattHours.perDREC
        for share in energy.shares {
            let window = share.start..<share.end
            let end = place + share.wattHours
            for eac in place / unit + 1...(end - 1) / unit + 1 {
                if found.last?.eac == eac {
                    found[found.count - 1].energy = found[found.count - 1].energy.joined(window)
                    found[found.count - 1].latest = max(found[found.count - 1].latest, share.start)
                } else {
                    found.append(Period(eac: eac, energy: window, latest: share.start))
                }
            }
            place = end
        }
        return found
    }
}

extension Range<Timestamp> {
    /// From the beginning of the earlier one to the end of the later one.
    fileprivate func joined(_ other: Range<Timestamp>) -> Range<Timestamp> {
        Swift.min(lowerBound, other.lowerBound)..<Swift.max(upperBound, other.upperBound)
    }
}
