package import Primitives

/// A lifetime energy counter with its samples.
package struct CounterSeries: Sendable {
    /// The last sample that was used.
    package struct Baseline: Hashable, Sendable {
        package let sample: CounterSample
        /// The first time at which the counter had this value.
        package let since: Timestamp

        package init(_ sample: CounterSample, since: Timestamp) {
            (self.sample, self.since) = (sample, since)
        }
    }

    /// The reason why samples cannot be those of a lifetime counter of this device.
    package enum Defect: Sendable {
        /// Power, or a counter that starts again every day.
        case keepsFalling
        /// The scale or the device's capacity is wrong.
        case risesTooFast
    }

    let scale: CounterScale
    let baseline: Baseline?
    /// In order of time, after the baseline.
    let samples: [CounterSample]
    /// The times of samples whose rise was refused before, and so never counts.
    package var refused: Set<Timestamp> = []
    /// The largest rise shortly before the baseline. A smaller fall may only take it back.
    package var recentRise: SampleValue = .zero

    package init(scale: CounterScale, baseline: Baseline?, samples: [CounterSample]) {
        (self.scale, self.baseline) = (scale, baseline)
        let used: Timestamp = baseline?.sample.time ?? Timestamp(0)
        self.samples = samples.filter { $0.time > used && $0.value >= .zero }.sorted {
            $0.time < $1.time
        }
    }

    func nanojoules(from old: SampleValue, to new: SampleValue) -> Int128 {
        (new.billionths - old.billionths) * scale.joules
    }

    /// Whether the device can have moved the counter from a value to a later sample. It gets a
    /// quarter of an hour extra, because loggers read a counter some time after it has moved.
    func canReach(
        _ sample: CounterSample, from value: SampleValue, at time: Timestamp, _ capacity: Watts
    ) -> Bool {
        let seconds: Int128 = Int128(sample.time.rawValue) - Int128(time.rawValue) + 900
        return sample.value >= value
            && nanojoules(from: value, to: sample.value) / SampleValue.one
                <= Int128(capacity.rawValue) * seconds * 11 / 10
    }

    /// Whether one counter of a device can have shown both samples.
    package static func mayShow(
        _ one: CounterSample, and other: CounterSample, scale: CounterScale, capacity: Watts
    ) -> Bool {
        let series: CounterSeries = CounterSeries(scale: scale, baseline: nil, samples: [])
        let first: CounterSample = one.time <= other.time ? one : other
        let last: CounterSample = one.time <= other.time ? other : one
        return series.canReach(last, from: first.value, at: first.time, capacity)
    }

    /// A defect needs faults on most days, so single resets and spikes are not one.
    func defect(_ capacity: Watts) -> Defect? {
        var changes: [CounterSample] = []
        for sample in samples where sample.value > .zero && sample.value != changes.last?.value {
            changes.append(sample)
        }
        let falls: Int = zip(changes, changes.dropFirst()).count { $1.value < $0.value }
        if falls >= 3, falls * 3 > changes.count { return .keepsFalling }
        var (days, falling, steep): (Set<UInt64>, Set<UInt64>, Set<UInt64>) = ([], [], [])
        for index in changes.indices.dropFirst(2) {
            let day: UInt64 = changes[index].time.rawValue / Timestamp.secondsPerDay
            days.insert(day)
            let isSteep: Bool = [index - 1, index].allSatisfy {
                let (old, new): (CounterSample, CounterSample) = (changes[$0 - 1], changes[$0])
                return new.value > old.value
                    && !canReach(new, from: old.value, at: old.time, capacity)
            }
            if isSteep { steep.insert(day) }
            if index > 2,
                max(changes[index].value, changes[index - 1].value)
                    < min(changes[index - 2].value, changes[index - 3].value)
            {
                falling.insert(day)
            }
        }
        if falling.count >= 2, falling.count * 2 >= days.count { return .keepsFalling }
        return steep.count >= 2 && steep.count * 2 >= days.count ? .risesTooFast : nil
    }
}
