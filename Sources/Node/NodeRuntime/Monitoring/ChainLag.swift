package import Primitives
import Replica

/// Since when something is known that this node has not reached.
///
/// A node under load is a block behind at almost any moment. What tells is how long one and the
/// same place is waited for.
package struct Arrears<Place: Comparable & Sendable>: Sendable {
    private var place: Place?
    /// Uptime in milliseconds.
    package private(set) var since: UInt64?

    package init() {}

    package mutating func take(known: Place, reached: Place, at now: UInt64) {
        if let place, place > reached { return }
        (place, since) = known > reached ? (known, now) : (nil, nil)
    }
}

/// How high the authorities say their chains are, by their places.
package struct HeardHeights: Sendable {
    /// Of final blocks, as they greet.
    private var final: [Int: Height] = [:]
    /// Of blocks that they proposed.
    private var proposed: [Int: Height] = [:]

    package init() {}

    package mutating func hear(_ index: Int, final height: Height) {
        final[index] = max(final[index] ?? height, height)
    }

    package mutating func hear(_ index: Int, proposed height: Height) {
        proposed[index] = max(proposed[index] ?? height, height)
    }

    /// A height that is final: more say so than can be liars.
    package func certain(among count: Int) -> Height { HeardHeights.least(of: final, among: count) }

    /// About where the others are; good for words alone, since a proposal need not become final.
    package func likely(among count: Int) -> Height {
        let next = HeardHeights.least(of: proposed, among: count).rawValue
        return max(certain(among: count), Height(next == 0 ? 0 : next - 1))
    }

    /// The highest one that an honest authority has told.
    private static func least(of heights: [Int: Height], among count: Int) -> Height {
        let sorted = heights.values.sorted(by: >)
        let place = Quorum.faults(among: count)
        return sorted.indices.contains(place) ? sorted[place] : Height(0)
    }
}

/// How far the own clock is from the others'.
package struct ClockLags: Sendable {
    /// Ahead of them a proposal only seems to be where it took long to come.
    private static let leastAhead: Int64 = 10_000
    /// Further behind than that a node votes for nothing (C11).
    private static let leastBehind = Int64(ReplicaLimits.clockToleranceMilliseconds)

    /// Times of the authorities' last proposals and of the newest final block, less the uptime here
    /// at that moment: what the own clock does afterwards does not change them.
    private var proposals: [Int: Int64] = [:]
    private var head: Int64?

    package init() {}

    package mutating func hear(_ index: Int, proposed time: UInt64, at moment: OperationMoment) {
        proposals[index] = Int64(clamping: time) &- Int64(clamping: moment.uptime)
    }

    mutating func forgetProposals() { proposals = [:] }

    /// A block is final, and a quorum voted for it by their clocks.
    package mutating func hear(final time: UInt64, at moment: OperationMoment) {
        head = Int64(clamping: time) &- Int64(clamping: moment.uptime)
    }

    /// How far the own clock is behind, below 0 for ahead; nil while it may be right.
    ///
    /// Of proposals one more than can be liars must say so, and the least of what they say counts.
    package func lag(among count: Int, at moment: OperationMoment) -> Int64? {
        let own = Int64(clamping: moment.time) &- Int64(clamping: moment.uptime)
        let lags = proposals.values.map { $0 &- own }.sorted()
        let place = Quorum.faults(among: count)
        let least = lags.indices.contains(place) ? lags[lags.count - 1 - place] : nil
        let behind = [least, head.map { $0 &- own }].compactMap(\.self).max()
        if let behind, behind > ClockLags.leastBehind { return behind }
        guard lags.indices.contains(place), lags[place] < -ClockLags.leastAhead else { return nil }
        return lags[place]
    }
}
