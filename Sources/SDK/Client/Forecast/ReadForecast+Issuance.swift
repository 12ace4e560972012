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

    /// Energy that no approval or allowance covers. Nil for none.
    package var waitingWattHours: UInt64?
    /// The part of it whose devices a recall pauses.
    package var pausedWattHours: UInt64?
    /// The part of the issued energy that the allowance covers.
    package var declaredWattHours: UInt64?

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
        if let declared = right.declaredWattHours { sum.add(declared: declared) }
        return sum
    }

    fileprivate mutating func add(declared energy: UInt64) {
        declaredWattHours = (declaredWattHours ?? 0) + energy
    }

    fileprivate mutating func add(paused energy: UInt64) {
        pausedWattHours = (pausedWattHours ?? 0) + energy
    }

    fileprivate mutating func add(waiting energy: UInt64) {
        waitingWattHours = (waitingWattHours ?? 0) + energy
    }
}

extension ReadForecast {
    /// An owner's energy adds up to D-RECs separately for each pool and year.
    private struct Pool: Hashable {
        let country: CountryCode
        let year: Int
        let outcome: RowOutcome
    }

    package func issuance(usesAllowance: Bool = false) async throws -> [AccountID: ExpectedIssuance]
    {
        var result: [AccountID: ExpectedIssuance] = [:]
        for (owner, owned) in Dictionary(grouping: series.values, by: \.device.owner) {
            result[owner] = try await issuance(to: owner, owned, usesAllowance: usesAllowance)
        }
        return result
    }

    /// Energy that the ledger would grade.
    private struct NewEnergy {
        let position: Int
        let device: ResolvedDevice
        let period: Range<Timestamp>
        let wattHours: UInt64
        let isHeld: Bool

        var row: ReadRow {
            ReadRow(
                device: device.id, start: period.lowerBound, end: period.upperBound,
                energy: WattHours(wattHours), kind: .history)
        }
    }

    /// In the order of the import.
    private func newEnergy(of owner: AccountID, _ owned: [Series]) async throws -> [NewEnergy] {
        var positions: [ExternalID: [Timestamp: Int]] = [:]
        for one in owned {
            for (record, outcome) in one.rows where outcome == .corrected {
                positions[record.externalID, default: [:]][record.end] = order[record.place]
            }
        }
        var found: [NewEnergy] = corrections.compactMap { id, change in
            guard let device = series[id]?.device, device.owner == owner else { return nil }
            return NewEnergy(
                position: positions[id]?[change.end] ?? -1, device: device,
                period: change.start..<max(change.start, change.end),
                wattHours: change.after ?? 0, isHeld: change.isHeld)
        }
        let counters = try await lastCounters(of: owned, owner)
        for one in owned {
            let rows = one.rows.filter { $0.outcome != .refused }
            let first = rows.firstIndex { $0.record.kind == .aggregate && $0.outcome.isNew }
            let counter = counters[one.device.id].flatMap { value in first.map { ($0, value) } }
            var carry = FractionCarry.zero
            for window in EnergyWindow.windows(of: rows.map(\.record), counter: counter) {
                let row = rows[window.index]
                guard row.outcome.isNew, row.outcome != .corrected,
                    let exact = NanoWattHours(window.nanoWattHours)
                else { continue }
                found.append(
                    NewEnergy(
                        position: order[row.record.place, default: .max], device: one.device,
                        period: window.start..<window.end,
                        wattHours: carry.wattHours(of: exact).rawValue,
                        isHeld: row.outcome != .accepted))
            }
        }
        return found.sorted { $0.position < $1.position }
    }

    private func issuance(to owner: AccountID, _ owned: [Series], usesAllowance: Bool) async throws
        -> ExpectedIssuance
    {
        var result = ExpectedIssuance()
        var pools: [Pool: UInt64] = [:]
        let projects = try await recorded.client.all(.projects(owner: owner, kind: .default))
        let all: [NewEnergy] = try await newEnergy(of: owner, owned)
        for new in all where new.isHeld {
            // The node has not checked the size of attested readings yet.
            result.heldWattHours += min(new.wattHours, UInt64(UInt32.max))
        }
        let accepted: [NewEnergy] = all.filter { !$0.isHeld && $0.wattHours > 0 }
        guard !accepted.isEmpty else { return result }
        let client: NodeClient = recorded.client
        let needsApprovals: Bool = try await client.requiresApprovals()
        // Without approvals the answer is known, which saves a request for each batch.
        let outcomes: [RowOutcome] =
            needsApprovals || projects.contains { $0.grade == .reviewed }
            ? try await client.outcomes(
                of: accepted.map(\.row), account: owner, usesAllowance: usesAllowance)
            : accepted.map { _ in .issued(.declared, facility: nil) }
        for (new, outcome) in zip(accepted, outcomes) {
            let middle: Timestamp = .init(
                (new.period.lowerBound.rawValue + new.period.upperBound.rawValue) / 2)
            let pool: Pool = .init(
                country: new.device.country, year: CivilDay(middle).year, outcome: outcome)
            pools[pool, default: 0] += new.wattHours
        }
        add(pools, after: projects, needsApprovals: needsApprovals, to: &result)
        result.hasReservations = try await client.first(.reservations(owner: owner)) != nil
        return result
    }

    private func add(
        _ pools: [Pool: UInt64], after projects: [V1.Project], needsApprovals: Bool,
        to result: inout ExpectedIssuance
    ) {
        for (pool, energy) in pools {
            guard case .issued(let grade, let facility) = pool.outcome else {
                result.add(waiting: energy)
                if pool.outcome == .paused { result.add(paused: energy) }
                continue
            }
            if grade == .declared, needsApprovals, energy > 0 { result.add(declared: energy) }
            let open: UInt64 =
                projects.first {
                    $0.country == pool.country && $0.grade ?? .declared == grade
                        && ($0.facility == nil ? nil : $0.id) == facility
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
