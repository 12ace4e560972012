import Intake
import Ledger
import Primitives
import Wire

/// Decides by ``Intake/CounterSteps`` from which value each of a device's counters counts.
struct CounterPlan {
    typealias Counter = SentReadings.Counter

    /// The values that the device had before these rows.
    struct History {
        /// The value that the ledger counts from.
        var baseline: Counter?
        /// The values that later ones may count from, including the baseline.
        var trusted: [Timestamp: UInt64] = [:]
        /// The values that were refused as too high or too low.
        var refused: [Timestamp: UInt64] = [:]
        var darkJumps: Set<Timestamp> = []
        /// Recorded readings by their ends.
        var readings: [Timestamp: RecordedReads.Read] = [:]
    }

    enum Verdict {
        case counts
        /// The counter moved late or coarsely, so its rise fits only into a longer period.
        case postponed
        /// A dip or a spike, after which the counter returns to its course.
        case passing
        /// A jump or a fall that no later value has explained yet.
        case ignored
        /// Later values count from it, and the energy before it is unknown.
        case newLevel
    }

    struct Step {
        let record: Intake.ReadRecord
        let from: Counter
        /// Earlier than `from` if the counter had stalled for a day or more.
        let unknownSince: Timestamp
        let verdict: Verdict
    }

    /// The energy that a postponed value may carry, in hours at full power.
    private static let postponedHours: UInt128 = 6

    private let device: ResolvedDevice
    private let history: History
    /// Ascending.
    private(set) var steps: [Step] = []
    /// The rows before every trusted value.
    private(set) var unanchored: [Intake.ReadRecord] = []
    /// The rows after a second value for one time, of which only the ledger can tell the right one.
    private(set) var undecided: [Intake.ReadRecord] = []

    init(_ records: [Intake.ReadRecord], of device: ResolvedDevice, _ history: History) {
        self.device = device
        self.history = history
        let sorted: [Intake.ReadRecord] = records.sorted { ($0.end, $0.line) < ($1.end, $1.line) }
        let count: Int? = sorted.indices.dropFirst().first { index in
            let previous: Counter = sorted[index - 1].counter
            return previous.time == sorted[index].end
                || ![nil, previous.wattHours].contains(history.trusted[previous.time])
        }
        var rest: ArraySlice<Intake.ReadRecord> = sorted.prefix(count ?? sorted.count)
        undecided = Array(sorted.dropFirst(rest.count))
        var anchor: Counter?
        var fall: Range<UInt64>?
        for next in Counter.sorted(history.trusted) + [Counter(time: .maximum, wattHours: .max)] {
            let run: ArraySlice<Intake.ReadRecord> = rest.prefix { $0.end <= next.time }
            rest = rest.dropFirst(run.count)
            if let anchor {
                if !run.isEmpty { follow(run, from: anchor, until: next, after: fall) }
                if next.wattHours < anchor.wattHours { fall = next.wattHours..<anchor.wattHours }
            } else {
                unanchored += run
            }
            anchor = next
        }
    }

    /// - Parameter fall: the latest lasting step down among the trusted values.
    private mutating func follow(
        _ run: ArraySlice<Intake.ReadRecord>, from anchor: Counter, until next: Counter,
        after fall: Range<UInt64>?
    ) {
        var values: [Timestamp: UInt64] = history.refused.filter {
            anchor.time < $0.key && $0.key < next.time
        }
        let refused: Set<Timestamp> = Set(values.keys).subtracting(run.map(\.end))
        if next.time < .maximum { values[next.time] = next.wattHours }
        for record in run { values[record.end] = record.counter.wattHours }
        let counters: [Counter] = Counter.sorted(values)
        var since: Timestamp = lastChange(before: anchor.time)
        var series: CounterSeries = .init(
            scale: .wattHour, baseline: .init(anchor.sample, since: since),
            samples: counters.map(\.sample))
        series.refused = refused.union(history.darkJumps)
        series.recentRise = SampleValue(whole: largestReading(before: since))
        let capacity: Watts = device.capacityLimit(from: anchor.time)
        var found: ArraySlice<CounterSteps.Step> =
            CounterSteps(series, capacity: capacity, offset: device.solarOffset).steps[...]
        var rows: ArraySlice<Intake.ReadRecord> = run
        var from: Counter = anchor
        for counter in counters {
            var verdict: Verdict = found.first?.isRestart == false ? .passing : .ignored
            if found.first?.end == counter.time {
                verdict =
                    found.removeFirst().isRestart
                    ? .newLevel : Self.verdict(from: from, to: counter, capacity, after: fall)
            }
            if rows.first?.end == counter.time {
                let hasStalled: Bool =
                    from.time.rawValue - since.rawValue >= Timestamp.secondsPerDay
                steps.append(
                    Step(
                        record: rows.removeFirst(), from: from,
                        unknownSince: hasStalled ? since : from.time, verdict: verdict))
            }
            guard verdict == .counts || verdict == .newLevel else { continue }
            if counter.wattHours != from.wattHours { since = counter.time }
            from = counter
        }
    }

    private static func verdict(
        from: Counter, to counter: Counter, _ capacity: Watts, after fall: Range<UInt64>?
    ) -> Verdict {
        let rise: UInt128 = .init(counter.wattHours - from.wattHours)
        // The energy since the fall is recorded, so the jump back is none.
        if let fall, from.wattHours < fall.upperBound, counter.wattHours >= fall.upperBound,
            rise >= fall.upperBound - fall.lowerBound
        {
            return .newLevel
        }
        let watts: UInt128 = .init(capacity.rawValue)
        let seconds: UInt128 = .init(counter.time.rawValue - from.time.rawValue)
        guard rise * 36_000 > watts * seconds * 11 else { return .counts }
        return rise <= watts * postponedHours ? .postponed : .newLevel
    }

    private func lastChange(before time: Timestamp) -> Timestamp {
        var since: Timestamp = time
        while let read = history.readings[since], read.row.energy == .zero, read.row.start < since {
            since = read.row.start
        }
        return since
    }

    /// The Wh of the largest reading in the day before a time.
    private func largestReading(before time: Timestamp) -> UInt64 {
        var largest: UInt64 = 0
        var end: Timestamp = time
        while let read = history.readings[end], read.row.start < end,
            time.rawValue - end.rawValue <= Timestamp.secondsPerDay
        {
            largest = max(largest, read.row.energy.rawValue)
            end = read.row.start
        }
        return largest
    }
}

extension ResolvedDevice {
    /// An earlier revision may have had any capacity, so only the ledger can judge its time.
    func capacityLimit(from time: Timestamp) -> Watts {
        Watts(time >= effective ? capacityWatts : UInt64(UInt32.max))
    }
}

extension SentReadings.Counter {
    var sample: CounterSample { CounterSample(time: time, value: SampleValue(whole: wattHours)) }

    static func sorted(_ values: [Timestamp: UInt64]) -> [Self] {
        values.map { Self(time: $0, wattHours: $1) }.sorted { $0.time < $1.time }
    }
}

extension Intake.ReadRecord {
    var counter: SentReadings.Counter {
        SentReadings.Counter(time: end, wattHours: nanoWattHours.wattHours.rawValue)
    }

    /// A counter as the energy since a value that is not higher.
    func counting(from earlier: SentReadings.Counter, of device: ResolvedDevice) -> Self {
        counting(
            from: earlier.time, NanoWattHours(WattHours(counter.wattHours - earlier.wattHours)),
            as: earlier.time < device.registered ? .history : .delta)
    }
}
