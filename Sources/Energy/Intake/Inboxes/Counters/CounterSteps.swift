import Primitives

/// Follows a counter through dips, spikes and resets.
///
/// Ignoring a sample loses no energy, since the next one includes it. So a doubtful sample is
/// ignored, and only a counter that continues from a new level gets a new baseline.
struct CounterSteps {
    /// The energy between two trusted samples.
    struct Step {
        let start: Timestamp
        let baseline: CounterSeries.Baseline
        var nanojoules: Int128 = 0
        /// Whether the counter continues from a new level, so that the energy is unknown.
        var isRestart: Bool = false

        var end: Timestamp { baseline.sample.time }
    }

    /// A counter that leaves its course has this long to return.
    private static let returnSeconds: UInt64 = Timestamp.secondsPerDay

    private let series: CounterSeries
    private let capacity: Watts
    private(set) var steps: [Step] = []

    init(_ series: CounterSeries, capacity: Watts) {
        (self.series, self.capacity) = (series, capacity)
        var rest: ArraySlice<CounterSample> = series.samples[...]
        while let sample: CounterSample = rest.popFirst() {
            let old: CounterSeries.Baseline? = steps.last?.baseline ?? series.baseline
            if let old, sample.value == old.sample.value {
                steps.append(
                    Step(start: old.sample.time, baseline: .init(sample, since: old.since)))
                continue
            }
            let repeats: ArraySlice<CounterSample> = rest.prefix { $0.value == sample.value }
            let later: ArraySlice<CounterSample> = rest.dropFirst(repeats.count)
            if let step: Step = step(
                from: old, to: sample, until: (repeats.last ?? sample).time, later)
            {
                steps.append(step)
            } else {
                rest = later
            }
        }
    }

    /// - Parameter until: the last time at which the counter still had the sample's value.
    private func step(
        from old: CounterSeries.Baseline?, to sample: CounterSample, until: Timestamp,
        _ later: ArraySlice<CounterSample>
    ) -> Step? {
        let new: CounterSeries.Baseline = .init(sample, since: sample.time)
        if let old {
            if returns(to: old, after: sample, later) { return nil }
            // A coarse or stalled counter reports at once the energy since its last change.
            let start: Timestamp? = [old.sample.time, old.since].first {
                series.canReach(sample, from: old.sample.value, at: $0, capacity)
            }
            if let start {
                return Step(
                    start: start, baseline: new,
                    nanojoules: series.nanojoules(from: old.sample.value, to: sample.value))
            }
        }
        // Zero often means "no value", so time spent at zero explains no energy.
        let since: Timestamp = sample.value == .zero ? until : sample.time
        guard let next: CounterSample = later.first,
            series.canReach(next, from: sample.value, at: since, capacity)
        else { return nil }
        return Step(
            start: old?.sample.time ?? sample.time, baseline: new,
            isRestart: old != nil)
    }

    /// Whether later samples continue from the baseline and contradict this one.
    private func returns(
        to old: CounterSeries.Baseline, after sample: CounterSample,
        _ later: ArraySlice<CounterSample>
    ) -> Bool {
        let count: Int = later.prefix {
            $0.time.rawValue <= sample.time.rawValue + Self.returnSeconds
        }.count
        return later.prefix(max(1, count)).contains {
            $0.value > .zero && (sample.value < old.sample.value || $0.value < sample.value)
                && series.canReach($0, from: old.sample.value, at: old.since, capacity)
        }
    }
}
