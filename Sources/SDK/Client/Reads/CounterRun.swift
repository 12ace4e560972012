import Intake
import Primitives

/// The steps of one device's counters, as far as none of them depends on a doubtful one.
struct CounterRun {
    typealias Counter = SentReadings.Counter

    /// Each counter with the one that it counts from.
    private(set) var steps: [(record: Intake.ReadRecord, from: Counter)] = []
    /// Counters that have no predecessor, or are below a trusted one.
    private(set) var unusable: [(record: Intake.ReadRecord, from: Counter?)] = []
    /// Counters whose predecessor depends on whether the ledger takes the last step.
    private(set) var undecided: [Intake.ReadRecord] = []

    /// - Parameter trusted: the values that counters may count from, by their times.
    init(_ records: [Intake.ReadRecord], trusted: [Timestamp: UInt64]) {
        var anchors = trusted.map { Counter(time: $0, wattHours: $1) }.sorted { $0.time < $1.time }[
            ...]
        var rest = records.sorted { ($0.end, $0.line) < ($1.end, $1.line) }[...]
        var previous: Counter?
        while let record = rest.first {
            while let anchor = anchors.first, anchor.time < record.end {
                previous = anchors.removeFirst()
            }
            let counter = record.counter
            if let from = previous, from.time < counter.time, from.wattHours <= counter.wattHours {
                steps.append((record, from))
                previous = counter
            } else if let from = previous, trusted[from.time] != from.wattHours {
                break
            } else {
                unusable.append((record, previous))
            }
            rest.removeFirst()
            // Only the ledger can tell which of two values for one time is right.
            if let known = trusted[counter.time], known != counter.wattHours { break }
        }
        undecided = Array(rest)
    }
}

extension Intake.ReadRecord {
    var counter: SentReadings.Counter {
        SentReadings.Counter(time: end, wattHours: nanoWattHours.wattHours.rawValue)
    }
}
