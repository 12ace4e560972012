import Intake
import Ledger
import LedgerSchema
package import Primitives
import Wire

/// The certificates that a file would give one account.
package struct ExpectedIssuance: Codable, Equatable, Sendable {
    /// The energy of accepted and corrected rows.
    package var wattHours: UInt64 = 0
    /// Energy of earlier readings that has not completed a D-REC yet.
    package var broughtForward: UInt64 = 0
    package var drecs: UInt64 = 0
    /// Energy that is issued only after a review or attestation.
    package var heldWattHours: UInt64 = 0
    /// Whether reservations may direct some of the energy to buyers.
    package var hasReservations = false

    /// Energy that no approval covers, of which an allowance may issue a little. Nil for none.
    package var waitingWattHours: UInt64?
    /// The part of it whose devices a recall pauses.
    package var pausedWattHours: UInt64?

    package init() {}

    package var carriedForward: UInt64 { wattHours + broughtForward - drecs * WattHours.perDREC }

    package static func + (left: Self, right: Self) -> Self {
        var sum = left
        sum.wattHours += right.wattHours
        sum.broughtForward += right.broughtForward
        sum.drecs += right.drecs
        sum.heldWattHours += right.heldWattHours
        sum.hasReservations = left.hasReservations || right.hasReservations
        if let waiting = right.waitingWattHours { sum.add(waiting: waiting) }
        if let paused = right.pausedWattHours { sum.add(paused: paused) }
        return sum
    }

    fileprivate mutating func add(paused energy: UInt64) {
        pausedWattHours = (pausedWattHours ?? 0) + energy
    }

    fileprivate mutating func add(waiting energy: UInt64) {
        waitingWattHours = (waitingWattHours ?? 0) + energy
    }
}

extension ReadForecast {
    /// An owner's energy adds up to D-RECs separately for each country, year and grade.
    private struct Pool: Hashable {
        let country: CountryCode
        let year: Int
        /// Nil if a recall pauses the device.
        let grade: ProtoGrade?

        /// A file carries no signatures of meters, so its energy is reviewed at best.
        init(
            of device: ResolvedDevice, _ record: V1.Device?, in period: Range<Timestamp>, year: Int,
            hasLocalDays: Bool
        ) {
            country = device.country
            self.year = year
            var isCovered: Bool = false
            if let record, let coverage = record.coverage,
                device.capacityWatts <= coverage.capacityWatts
            {
                isCovered = coverage.firstDay <= period.lowerBound
                if hasLocalDays, let details = record.details {
                    isCovered = details.isOnOrAfter(
                        coverage.firstDay, period, registered: record.registered)
                }
            }
            grade = record?.pausedByRecall != nil ? nil : isCovered ? .reviewed : .declared
        }
    }

    package func issuance() async throws -> [AccountID: ExpectedIssuance] {
        var result: [AccountID: ExpectedIssuance] = [:]
        for (owner, owned) in Dictionary(grouping: series.values, by: \.device.owner) {
            result[owner] = try await issuance(to: owner, owned)
        }
        return result
    }

    private func issuance(to owner: AccountID, _ owned: [Series]) async throws -> ExpectedIssuance {
        var result = ExpectedIssuance()
        var pools: [Pool: UInt64] = [:]
        let counters = try await lastCounters(of: owned, owner)
        let projects = try await recorded.client.all(.projects(owner: owner, kind: .default))
        let needsApprovals = try await recorded.client.requiresApprovals()
        var records: [DeviceID: V1.Device] = [:]
        var hasLocalDays: Bool = false
        if needsApprovals || projects.contains(where: { $0.grade == .reviewed }) {
            records = try await recorded.client.devices(owned.map(\.device.id))
            hasLocalDays = try await recorded.client.hasRules10()
        }
        for one in owned {
            let rows = one.rows.filter { $0.outcome != .refused }
            let first = rows.firstIndex { $0.record.kind == .aggregate && $0.outcome.isNew }
            let counter = counters[one.device.id].flatMap { value in first.map { ($0, value) } }
            var carry = FractionCarry.zero
            for window in EnergyWindow.windows(of: rows.map(\.record), counter: counter) {
                let outcome = rows[window.index].outcome
                guard outcome.isNew, outcome != .corrected,
                    let exact = NanoWattHours(window.nanoWattHours)
                else { continue }
                let energy = carry.wattHours(of: exact).rawValue
                if outcome == .accepted {
                    let start = rows[window.index].record.start ?? window.middle
                    let pool = Pool(
                        of: one.device, records[one.device.id],
                        in: start..<max(start, rows[window.index].record.end),
                        year: CivilDay(window.middle).year, hasLocalDays: hasLocalDays)
                    pools[pool, default: 0] += energy
                } else {
                    // The node has not checked the size of attested readings yet.
                    result.heldWattHours += min(energy, UInt64(UInt32.max))
                }
            }
        }
        for (id, change) in corrections {
            guard let device = series[id]?.device, device.owner == owner else { continue }
            let pool = Pool(
                of: device, records[device.id], in: change.start..<max(change.start, change.end),
                year: CivilDay(change.start).year, hasLocalDays: hasLocalDays)
            pools[pool, default: 0] += change.after ?? 0
        }
        guard !pools.isEmpty else { return result }
        add(pools, after: projects, needsApprovals: needsApprovals, to: &result)
        result.hasReservations = try await recorded.client.first(.reservations(owner: owner)) != nil
        return result
    }

    private func add(
        _ pools: [Pool: UInt64], after projects: [V1.Project], needsApprovals: Bool,
        to result: inout ExpectedIssuance
    ) {
        for (pool, energy) in pools {
            if pool.grade == nil || pool.grade == .declared && needsApprovals {
                result.add(waiting: energy)
                if pool.grade == nil { result.add(paused: energy) }
                continue
            }
            let open: UInt64 =
                projects.first {
                    $0.country == pool.country && $0.grade ?? .declared == pool.grade
                }?
                .series.first { $0.vintage == pool.year }?.openWattHours ?? 0
            result.wattHours += energy
            result.broughtForward += open
            result.drecs += (energy + open) / WattHours.perDREC
        }
    }

    /// The counters from which the file's new ones continue. The refusal of a 0 names each.
    private func lastCounters(of owned: [Series], _ owner: AccountID) async throws -> [DeviceID:
        WattHours]
    {
        let probes = owned.compactMap { one in
            one.rows.first { $0.record.kind == .aggregate && $0.outcome.isNew }.map {
                ReadRow(
                    device: one.device.id, start: Timestamp(0), end: $0.record.end, energy: .zero,
                    kind: .aggregate)
            }
        }
        var counters: [DeviceID: WattHours] = [:]
        for offset in stride(from: 0, to: probes.count, by: LedgerLimits.readsPerTransaction) {
            let rows = Array(probes[offset...].prefix(LedgerLimits.readsPerTransaction))
            for refusal in try await recorded.client.refusedRows(rows, account: owner)
            where refusal.refusalCode == .counterLower {
                counters[try refusal.item(in: rows).device] = refusal.limit.map { WattHours($0) }
            }
        }
        return counters
    }
}
