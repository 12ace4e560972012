package import Primitives

/// A criterion of the policy that energy fails. The raw values are published.
package enum Exclusion: String, CaseIterable, Codable, CodingKeyRepresentable, Sendable {
    case market, period, age, offGrid, derived, unregistered, grade
}

/// The consumption of one market, and the eligible energy that is set against it.
package struct MarketBalance: Sendable {
    /// The facts that the table for CDP is grouped by.
    struct Purchase: Hashable, Sendable {
        let country: String
        let commissioningYear: Int
        let vintage: UInt32
        let isRegistered: Bool
    }

    /// All countries that the policy puts into it.
    package let members: Set<String>
    let sites: [ConsumptionSite]
    let period: Range<Int>
    let calendarMonths: [CivilMonth]
    /// By the countries of its sites.
    let demands: [String: Int]
    private(set) var hours: TimeSlots
    private(set) var months: TimeSlots
    private(set) var purchases: [Purchase: Int] = [:]
    private let policy: ClaimPolicy
    private let year: Int

    init(_ sites: [ConsumptionSite], of claim: EnergyClaim) {
        let (start, end): (Int, Int) = (sites.map(\.start).min() ?? 0, sites.map(\.end).max() ?? 0)
        let (first, last): (CivilMonth, CivilMonth) = (
            CivilMonth(claim.start.timestamp), CivilMonth((claim.end - 1).timestamp)
        )
        (self.sites, period, policy, year) = (sites, start..<end, claim.policy, last.year)
        members = Set(claim.policy.market(of: sites[0].country))
        calendarMonths = (first.ordinal...last.ordinal).map(CivilMonth.init)
        let shifts: [Int] = sites.first { $0.start == start }?.monthShifts ?? []
        let inner: [Int] = calendarMonths.dropFirst().enumerated().map { index, month in
            let shift: Int = index < shifts.count ? shifts[index] : 0
            return min(end, Int(month.start.rawValue) - claim.start + start + shift)
        }
        hours = TimeSlots(
            bounds: stride(from: start, to: end, by: Seconds.hour) + [end], longest: Seconds.hour)
        months = TimeSlots(bounds: [start] + inner + [end], longest: Seconds.month)
        var demands: [String: Int] = [:]
        for site in sites {
            let rows: [ConsumptionSite.Row] = site.rows
            demands[site.country, default: 0] += rows.reduce(0) { $0 + $1.demand }
            for (slot, demand) in hours.demand(of: rows) { hours.demand[slot] += demand }
            for (slot, demand) in months.demand(of: rows) { months.demand[slot] += demand }
        }
        self.demands = demands
    }

    var countries: [String] { demands.keys.sorted() }
    var demand: Int { demands.values.reduce(0, +) }
    var eligible: Int { purchases.values.reduce(0, +) }
    var matched: Int { min(demand, eligible) }
    package var gap: Int { demand - matched }

    /// The country that its redemptions name: the one with the most demand.
    package var location: String {
        demands.min { ($1.value, $0.key) < ($0.value, $1.key) }?.key ?? ""
    }

    /// The permitted period of generation.
    package var window: Range<Int> {
        period.lowerBound - policy.daysBefore * Seconds.day..<period.upperBound + policy.daysAfter
            * Seconds.day
    }

    /// Nil if the energy is eligible.
    func exclusion(of energy: ProvedEnergy) -> Exclusion? {
        let (start, end): (Int, Int) = (energy.time.lowerBound, energy.time.upperBound)
        guard members.contains(energy.origin.country) else { return .market }
        // A device may report by UTC days, which reach beyond the buyer's local year.
        guard window.contains((start + end) / 2), start >= window.lowerBound - Seconds.zone,
            end <= window.upperBound + Seconds.zone
        else { return .period }
        guard year - energy.commissioningYear <= policy.maxPlantYears ?? .max else { return .age }
        guard policy.offGrid || energy.origin.isOnGrid else { return .offGrid }
        guard policy.derived || !energy.isDerived else { return .derived }
        guard energy.grade >= policy.minGrade ?? .declared else { return .grade }
        return policy.unregistered || energy.isRegistered ? nil : .unregistered
    }

    mutating func add(_ energy: ProvedEnergy) {
        hours.add(energy)
        months.add(energy)
        let purchase: Purchase = Purchase(
            country: energy.origin.country, commissioningYear: energy.commissioningYear,
            vintage: energy.series.vintage, isRegistered: energy.isRegistered)
        purchases[purchase, default: 0] += energy.axis.count
    }
}

extension Int {
    /// These seconds since 1970.
    package var timestamp: Timestamp { Timestamp(UInt64(clamping: self)) }
}
