import Ledger
import Primitives

/// Finds the starts of one device's deltas, each of which follows the reading before it.
struct DeltaChain {
    enum Start: Equatable {
        case at(Timestamp)
        /// The device's first delta has no start, and only begins the chain.
        case first
        case refused(RefusalCode)
    }

    /// Recorded readings by their start, from the one before the earliest delta on.
    var recorded: [Range<Timestamp>] = []
    /// The end of a reading that the ledger does not have.
    var remembered: Timestamp?
    /// The following two matter only if no reading precedes a delta.
    var boundary: Timestamp?
    var commissioned: Timestamp = Timestamp(0)
    /// The last two different ends among the readings that are being submitted.
    private var submitted: [Timestamp] = []
    private var passed: Int = 0

    /// Notes a reading of any type. Call it and ``start(ofDeltaEnding:now:)`` in the order of ends.
    mutating func add(end: Timestamp) {
        if submitted.last != end { submitted = submitted.suffix(1) + [end] }
    }

    mutating func start(ofDeltaEnding end: Timestamp, now: Timestamp) -> Start {
        guard end <= now else { return .refused(.windowInFuture) }
        if let boundary, end <= boundary { return .refused(.claimedElsewhere) }
        guard end >= commissioned else { return .refused(.beforeCommissioning) }
        while passed < recorded.count, recorded[passed].lowerBound < end { passed += 1 }
        let previous: Range<Timestamp>? = recorded[..<passed].last
        // The importer then recognises a repeat, and refuses anything else as an overlap.
        if let previous, end <= previous.upperBound { return .at(previous.lowerBound) }
        let ends: [Timestamp] =
            submitted + [previous?.upperBound, remembered, boundary].compactMap(\.self)
        if let start = ends.filter({ $0 < end }).max() {
            // This delta was passed over. It may have begun before `start`, and would then bring
            // energy that is already recorded or certified.
            if let remembered, end == remembered || (end < remembered && start == boundary) {
                return .refused(.startMissing)
            }
            return .at(max(start, commissioned))
        }
        // An earlier delta than the first one would lose its energy without a word.
        let first: Timestamp? = [remembered, recorded.first?.lowerBound].compactMap(\.self).min()
        return first == nil || first == end ? .first : .refused(.startMissing)
    }
}
