import Ledger
import LedgerSchema
import Primitives
import Wire

/// Reads accounts' totals for one query. Its cost grows with the accounts and with the network's
/// faults, not with devices, readings or lots.
final class TotalsReader {
    let year: UInt32
    private let access: ChainAccess
    private let time: Timestamp
    private let silence: Silence
    private let parameters: ProtoParameters
    private let faults: AccountFaults
    private var yields: [CountryCode: ProtoYield?] = [:]

    init(_ access: ChainAccess, _ query: TotalsQuery, at time: Timestamp) throws {
        self.access = access
        self.time = time
        silence = Silence(days: query.silentDays, at: time)
        parameters = try access.parameters(at: time) ?? ProtoParameters()
        faults = try AccountFaults(access, at: time)
        let latest = try access.accounts(in: query).compactMap {
            try access.sums(.generated, of: $0).last?.key
        }.max()
        year = query.year ?? UInt32(clamping: latest.map { Int($0 / 12) } ?? CivilDay(time).year)
    }

    func totals(of account: AccountID, and clients: [AccountID] = []) throws -> AccountTotals {
        var totals = AccountTotals(year: year)
        totals.clients = UInt64(try access.sums(.delegators, of: account).count)
        var months: [CivilMonth: GenerationMonth] = [:]
        var vintages: [UInt32: VintageTotals] = [:]
        for id in [account] + clients {
            try addDevices(of: id, to: &totals.devices)
            try addMonths(of: id, to: &months)
            try addVintages(of: id, to: &vintages)
            totals.settled.merge(faults.settled[id, default: [:]], uniquingKeysWith: +)
            totals.work.merge(try access.ownWork(of: id, at: time), uniquingKeysWith: +)
        }
        totals.work.merge(try access.duties(of: account), uniquingKeysWith: +)
        totals.work = totals.work.filter { $0.value > 0 }
        totals.months = months.values.sorted { $0.month < $1.month }
        totals.vintages = vintages.values.sorted { $0.vintage < $1.vintage }
        return totals
    }

    private func addDevices(of account: AccountID, to devices: inout DeviceCounts) throws {
        for topic in [AccountTopic.activeDevices, .closedDevices] {
            for (day, count) in try access.sums(topic, of: account) {
                let activity = silence.activity(lastDay: day, isClosed: topic == .closedDevices)
                devices.counts[activity, default: 0] += count
                let start = Timestamp(day * Timestamp.secondsPerDay)
                if start > devices.lastReadingDay ?? Timestamp(0) { devices.lastReadingDay = start }
            }
        }
    }

    private func addMonths(
        of account: AccountID, to months: inout [CivilMonth: GenerationMonth]
    ) throws {
        let ordinals = UInt64(year) * 12..<UInt64(year) * 12 + 12
        for (key, energy) in try access.sums(.generated, of: account, in: ordinals) {
            let month = CivilMonth(ordinal: UInt32(key))
            months[month, default: GenerationMonth(month)].wattHours += energy
        }
        for row in try access.sums(.wattDays, of: account, in: Exposure.keys(of: ordinals)) {
            let exposure = Exposure(key: row.key)
            let yield = try exposure.country.flatMap { try countryYield($0) }
            months[exposure.month, default: GenerationMonth(exposure.month)].expectedWattHours +=
                exposure.expectedWattHours(wattDays: row.value, yield, parameters)
        }
    }

    private func countryYield(_ country: CountryCode) throws -> ProtoYield? {
        if let known = yields[country] { return known }
        let found = try access.yield(of: country, at: time)
        yields[country] = .some(found)
        return found
    }

    private func addVintages(
        of account: AccountID, to vintages: inout [UInt32: VintageTotals]
    ) throws {
        for (key, energy) in try access.sums(.issued, of: account) {
            let vintage = UInt32(clamping: key)
            let frozen = faults.frozenIssues[account]?[vintage] ?? 0
            vintages[vintage, default: VintageTotals(vintage)].issuedWattHours +=
                energy - min(energy, frozen)
        }
        for (key, count) in try access.sums(.held, of: account) {
            let (vintage, status) = AccountSums.holding(key)
            vintages[vintage, default: VintageTotals(vintage)][HoldingState(status)] += count
        }
        let withdrawn = try access.sums(.withdrawn, of: account).map {
            AccountFaults.Holding(
                vintage: UInt32(clamping: $0.key), stored: .retired, actual: .withdrawn,
                count: $0.value)
        }
        for fault in withdrawn + (faults.holdings[account] ?? []) {
            let count = min(fault.count, vintages[fault.vintage]?[fault.stored] ?? 0)
            vintages[fault.vintage]?[fault.stored] -= count
            vintages[fault.vintage]?[fault.actual] += count
        }
    }
}

/// The boundary between devices that report and silent ones.
struct Silence {
    /// A device reports if a reading covers this day or a later one, in days since 1970.
    let firstDay: UInt64

    init(days: UInt64, at time: Timestamp) {
        let today = time.rawValue / Timestamp.secondsPerDay
        firstDay = today - min(today, days)
    }

    func activity(lastDay: UInt64, isClosed: Bool) -> DeviceActivity {
        if isClosed { return .closed }
        if lastDay == 0 { return .withoutReadings }
        return lastDay < firstDay ? .silent : .reporting
    }

    /// The same test for a row of `device_summary`.
    func condition(_ activity: DeviceActivity) -> String {
        let start = firstDay * Timestamp.secondsPerDay
        return switch activity {
        case .closed: "closed"
        case .withoutReadings: "NOT closed AND last_reading = 0"
        case .silent: "NOT closed AND last_reading BETWEEN 1 AND \(start)"
        case .reporting: "NOT closed AND last_reading > \(start)"
        }
    }
}
