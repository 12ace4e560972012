import Catalogue
import Intake
import Ledger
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

    /// Whether energy may wait, or go to pools of several grades. Nil in older previews.
    package var dependsOnApprovals: Bool?

    package init() {}

    package var carriedForward: UInt64 { wattHours + broughtForward - drecs * WattHours.perDREC }

    package static func + (left: Self, right: Self) -> Self {
        var sum = left
        sum.wattHours += right.wattHours
        sum.broughtForward += right.broughtForward
        sum.drecs += right.drecs
        sum.heldWattHours += right.heldWattHours
        sum.hasReservations = left.hasReservations || right.hasReservations
        if right.dependsOnApprovals == true { sum.dependsOnApprovals = true }
        return sum
    }
}

extension ReadForecast {
    /// An owner's energy adds up to D-RECs separately for each country and year.
    private struct Pool: Hashable {
        let country: CountryCode
        let year: Int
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
                    pools[
                        Pool(country: one.device.country, year: CivilDay(window.middle).year),
                        default: 0] += energy
                } else {
                    // The node has not checked the size of attested readings yet.
                    result.heldWattHours += min(energy, UInt64(UInt32.max))
                }
            }
        }
        for (id, change) in corrections {
            guard let device = series[id]?.device, device.owner == owner else { continue }
            pools[Pool(country: device.country, year: CivilDay(change.start).year), default: 0] +=
                change.after ?? 0
        }
        guard !pools.isEmpty else { return result }
        let projects = try await recorded.client.all(.projects(owner: owner, kind: .default))
        for (pool, energy) in pools {
            let open =
                projects.first { $0.country == pool.country }?.series.first {
                    $0.vintage == pool.year
                }?.openWattHours ?? 0
            result.wattHours += energy
            result.broughtForward += open
            result.drecs += (energy + open) / WattHours.perDREC
        }
        let parameters = try await recorded.client.all(.parameters).first { $0.status == .inForce }
        if parameters?.parameters.requiresApprovals(at: recorded.client.clock.now) == true
            || projects.contains(where: { $0.grade ?? .declared > .declared })
        {
            result.dependsOnApprovals = true
        }
        result.hasReservations = try await recorded.client.first(.reservations(owner: owner)) != nil
        return result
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
