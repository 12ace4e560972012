package import Primitives

/// Chooses among an account's certificates for the consumption that a market has left unmatched.
package struct MarketSelector: Sendable {
    /// The quality of a selection, with what was redeemed before.
    package struct Score: Codable, Equatable, Sendable {
        /// False if it matches by month.
        package let byHour: Bool
        package let matched: Int
        /// The Wh that all eligible certificates together would match.
        package let bound: Int
        package let optimal: Bool
    }

    /// The Wh that failed each criterion.
    package private(set) var excluded: [Exclusion: Int] = [:]
    private let market: MarketBalance
    private var byHour: Candidates = Candidates()
    private var byMonth: Candidates = Candidates()

    package init(_ market: MarketBalance) { self.market = market }

    /// - Parameter energy: ascending, also from one call to the next.
    package mutating func add(_ energy: [ProvedEnergy], without suspended: Set<DeviceID> = []) {
        for one in energy where !suspended.contains(one.device) {
            if let reason = market.exclusion(of: one) {
                excluded[reason, default: 0] += one.axis.count
            } else {
                byHour.add(one, to: market.hours)
                byMonth.add(one, to: market.months)
            }
        }
    }

    /// The certificates whose energy is wholly eligible.
    package var eligible: [DRECRange] { byMonth.ranges(byMonth.runs.map(\.count)) }

    /// Matches by the hour, or by month if either side has no hours.
    package func select() -> (ranges: [DRECRange], score: Score) {
        let hasHours: Bool = market.hours.matched + byHour.bound(for: market.hours.unmet) > 0
        let (candidates, slots): (Candidates, TimeSlots) =
            hasHours ? (byHour, market.hours) : (byMonth, market.months)
        let size: Int = Int(WattHours.perDREC)
        let selection: GreedySelection = GreedySelection(
            (market.gap + size - 1) / size, of: candidates, unmet: slots.unmet)
        let bound: Int = candidates.bound(for: slots.unmet)
        return (
            candidates.ranges(selection.taken),
            Score(
                byHour: hasHours, matched: slots.matched + selection.gained,
                bound: slots.matched + bound, optimal: selection.gained == bound)
        )
    }
}
