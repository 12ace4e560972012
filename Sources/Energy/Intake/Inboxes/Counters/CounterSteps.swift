package import Primitives

/// Follows a lifetime counter through dips, spikes, lasting steps and wraps.
///
/// Ignoring a sample loses no energy, since the next one includes it. So a doubtful sample is
/// ignored, and only a counter that continues from a new level gets a new baseline.
package struct CounterSteps {
    /// The energy between two trusted samples.
    package struct Step {
        let start: Timestamp
        package let baseline: CounterSeries.Baseline
        var nanojoules: Int128 = 0
        /// Whether the counter continues from a new level, so that the energy is unknown.
        package internal(set) var isRestart: Bool = false

        package var end: Timestamp { baseline.sample.time }
    }

    /// Bounds the work for each doubtful sample.
    private static let lookAhead: Int = 2_000

    private let series: CounterSeries
    private let capacity: Watts
    private let offset: Int
    /// The lowest value since the baseline that was too high. Time does not make it possible.
    private var tooHigh: SampleValue?
    package private(set) var steps: [Step] = []

    /// - Parameter offset: the seconds by which the device's day is ahead of UTC.
    package init(_ series: CounterSeries, capacity: Watts, offset: Int) {
        self.series = series
        self.capacity = capacity
        self.offset = offset
        var rest: ArraySlice<CounterSample> = series.samples[...]
        let hasFalls: Bool = zip(rest, rest.dropFirst()).contains { $1.value < $0.value }
        while let sample: CounterSample = rest.popFirst() {
            let old: CounterSeries.Baseline? = steps.last?.baseline ?? series.baseline
            if let old, sample.value == old.sample.value {
                steps.append(
                    Step(start: old.sample.time, baseline: .init(sample, since: old.since)))
                tooHigh = nil
                continue
            }
            let repeats: ArraySlice<CounterSample> = rest.prefix { $0.value == sample.value }
            let later: ArraySlice<CounterSample> = rest.dropFirst(repeats.count)
            if let old,
                sample.value < old.sample.value
                    ? isDip(sample, from: old, later)
                    : hasFalls && isSpike(sample, from: old, later)
            {
                rest = later
            } else if let step = step(from: old, to: sample, repeats.last ?? sample, later.first) {
                steps.append(step)
                tooHigh = nil
            } else {
                rest = later
            }
        }
    }

    /// - Parameter last: the last sample with the same value.
    private mutating func step(
        from old: CounterSeries.Baseline?, to sample: CounterSample, _ last: CounterSample,
        _ next: CounterSample?
    ) -> Step? {
        let new: CounterSeries.Baseline = .init(sample, since: sample.time)
        if let old, sample.value > old.sample.value {
            if canReach(sample, from: old), !series.refused.contains(sample.time) {
                let isRecent: Bool = series.canReach(
                    sample, from: old.sample.value, at: old.sample.time, capacity)
                return Step(
                    start: isRecent ? old.sample.time : old.since, baseline: new,
                    nanojoules: series.nanojoules(from: old.sample.value, to: sample.value))
            }
            if !isTooHigh(sample) { tooHigh = sample.value }
        }
        // Zero often means "no value", so time spent at zero explains no energy.
        let since: Timestamp = sample.value == .zero ? last.time : sample.time
        guard let next, series.canReach(next, from: sample.value, at: since, capacity) else {
            return nil
        }
        return Step(start: old?.sample.time ?? sample.time, baseline: new, isRestart: old != nil)
    }

    private func isTooHigh(_ sample: CounterSample) -> Bool {
        tooHigh.map { sample.value >= $0 } == true
    }

    /// A coarse or stalled counter reports at once the energy of the daylight since it last moved.
    private func canReach(_ sample: CounterSample, from old: CounterSeries.Baseline) -> Bool {
        func daylight(until time: Timestamp) -> Int {
            let sinceDawn: Int = Int(time.rawValue) + offset + 64_800
            return sinceDawn / 86_400 * 43_200 + min(sinceDawn % 86_400, 43_200)
        }
        let stalled: Int = daylight(until: old.sample.time) - daylight(until: old.since)
        let start: Timestamp = .init(UInt64(clamping: Int(old.sample.time.rawValue) - stalled))
        return !isTooHigh(sample)
            && series.canReach(sample, from: old.sample.value, at: start, capacity)
    }

    /// Whether a lower value continues from the baseline: the next one, or any within a day.
    private func isSpike(
        _ sample: CounterSample, from old: CounterSeries.Baseline,
        _ later: ArraySlice<CounterSample>
    ) -> Bool {
        let count: Int = later.prefix(Self.lookAhead).prefix { $0.isWithinDay(of: sample) }.count
        return later.prefix(max(1, count)).contains {
            $0.value > .zero && $0.value < sample.value && canReach($0, from: old)
        }
    }

    /// Whether the counter regains its level by a jump, as a sum does when its
    /// missing part returns. After a lasting step it only climbs there.
    private func isDip(
        _ sample: CounterSample, from old: CounterSeries.Baseline,
        _ later: ArraySlice<CounterSample>
    ) -> Bool {
        let fall: Int128 = old.sample.value.billionths - sample.value.billionths
        if old.sample.value == series.baseline?.sample.value, fall <= series.recentRise.billionths {
            return true
        }
        var low: CounterSample = sample
        for index in later.indices.prefix(Self.lookAhead) where later[index].value > .zero {
            let next: CounterSample = later[index]
            guard low.value < old.sample.value || next.isWithinDay(of: sample) else { break }
            let isReached: Bool = canReach(next, from: old)
            let isJump: Bool =
                next.value.billionths - low.value.billionths >= fall
                || next.value > low.value
                    && !series.canReach(next, from: low.value, at: low.time, capacity)
            if isReached, isJump {
                return low == sample
                    || !isSpike(next, from: .init(low, since: low.time), later[(index + 1)...])
            }
            if isReached || next.value < old.sample.value { low = next }
        }
        return false
    }
}

extension CounterSample {
    fileprivate func isWithinDay(of earlier: CounterSample) -> Bool {
        time.rawValue <= earlier.time.rawValue + Timestamp.secondsPerDay
    }
}
