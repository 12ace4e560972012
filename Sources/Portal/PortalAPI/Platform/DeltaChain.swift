import Client
import Ledger
import Primitives

/// Finds the starts of one device's deltas, each of which follows its sender's previous one.
struct DeltaChain {
    enum Start: Equatable {
        case at(Timestamp)
        /// No earlier delta is known, and a recorded reading ends here. It may be another sender's.
        case afterReading(Timestamp)
        /// The device's first delta has no start, and only begins the chain.
        case first
        case refused(RefusalCode)
    }

    /// Recorded readings by their start, from the one before the earliest delta on.
    var recorded: [Range<Timestamp>] = []
    /// The end of the first delta, or of the last imported reading.
    var remembered: Timestamp?
    /// The following two matter only if no reading precedes a delta.
    var boundary: Timestamp?
    var commissioned: Timestamp = Timestamp(0)
    /// The last two different ends among the readings that are being submitted.
    private var submitted: [Timestamp] = []
    private var passed: Int = 0

    /// Notes a reading of any type. Call it and ``start(ofDeltaEnding:_:now:)`` in order.
    mutating func add(end: Timestamp) {
        if submitted.last != end { submitted = submitted.suffix(1) + [end] }
    }

    mutating func start(
        ofDeltaEnding end: Timestamp, _ position: SentReadings.Position?, now: Timestamp
    ) -> Start {
        guard end <= now else { return .refused(.windowInFuture) }
        if let boundary, end <= boundary { return .refused(.claimedElsewhere) }
        guard end >= commissioned else { return .refused(.beforeCommissioning) }
        if let position, position.isAwaited, let previous = position.previous {
            let imported: Timestamp = remembered.flatMap { $0 < end ? $0 : nil } ?? previous
            return .at(max(previous, imported, commissioned))
        }
        while passed < recorded.count, recorded[passed].lowerBound < end { passed += 1 }
        let previous: Range<Timestamp>? = recorded[..<passed].last
        // The importer then recognises a repeat, and refuses anything else as an overlap.
        if let previous, end <= previous.upperBound { return .at(previous.lowerBound) }
        let sent: [Timestamp] =
            submitted + [position?.previous, remembered, boundary].compactMap(\.self)
        let ends: [Timestamp] = sent + [previous?.upperBound].compactMap(\.self)
        if let start = ends.filter({ $0 < end }).max() {
            // This delta was passed over. It may have begun before `start`, and would then bring
            // energy that is already recorded or certified.
            if let remembered, end == remembered || (end < remembered && start == boundary) {
                return .refused(.startMissing)
            }
            return sent.contains(start) ? .at(max(start, commissioned)) : .afterReading(start)
        }
        // An earlier delta than the first one would lose its energy without a word.
        let first: Timestamp? = [remembered, recorded.first?.lowerBound].compactMap(\.self).min()
        return first == nil || first == end ? .first : .refused(.startMissing)
    }
}
