package import Primitives

/// Turns the counters of one device into windows of settled energy, usually one per local day.
///
/// The caller stores ``windows``, ``baselines`` and ``progress`` in one transaction.
package struct CounterWindows {
    /// A reading to record.
    package struct Window: Hashable, Sendable {
        package let period: Range<Timestamp>
        package let energy: WattHours
    }

    /// The device's state between runs.
    package struct Progress: Hashable, Sendable {
        /// Energy that may be older than this belongs to other readings.
        package var floor: Timestamp
        /// The end of the last window.
        package var end: Timestamp
        /// The fraction of a watt-hour that the next window gets.
        package var nanojoules: Int64

        package init(floor: Timestamp, end: Timestamp, nanojoules: Int64) {
            (self.floor, self.end, self.nanojoules) = (floor, end, nanojoules)
        }
    }

    private typealias Step = CounterSteps.Step

    package static let settlingSeconds: UInt64 = 72 * 3_600
    /// After this, a day no longer waits for a silent series.
    package static let waitingSeconds: UInt64 = 35 * Timestamp.secondsPerDay
    private static let wattHour: Int128 = 3_600 * SampleValue.one

    package private(set) var windows: [Window] = []
    /// By series, the latest reset or jump in the settled days.
    package private(set) var restarts: [Int: Timestamp] = [:]
    /// By series, the latest trusted change of its value, even if it has not settled.
    package private(set) var lastChanges: [Int: Timestamp] = [:]
    /// By series. While there is any, nothing is used, so correcting the link loses no energy.
    package let defects: [CounterSeries.Defect?]
    package private(set) var baselines: [CounterSeries.Baseline?]
    package private(set) var progress: Progress

    private var pending: [ArraySlice<Step>] = []
    private let recorded: [Range<Timestamp>]
    /// A quarter of an hour at full power. Loggers that sleep at night report this much at dawn.
    private let dawnEnergy: Int128

    /// - Parameter recorded: the periods of the device's readings that end after `progress.end`.
    package init(
        _ series: [CounterSeries], capacity: Watts, zone: Zone, progress: Progress,
        recorded: [Range<Timestamp>], now: Timestamp
    ) {
        self.progress = progress
        self.recorded = recorded.filter { $0.upperBound > progress.end }
        dawnEnergy = Int128(capacity.rawValue) * Self.wattHour / 4
        baselines = series.map(\.baseline)
        defects = series.map { $0.defect(capacity) }
        guard defects.allSatisfy({ $0 == nil }) else { return }
        let offset: Int = zone.offset(at: Int(now.rawValue))
        for index in series.indices {
            let counter: CounterSteps = .init(series[index], capacity: capacity, offset: offset)
            pending.append(counter.steps.map(withoutOverlap)[...])
            lastChanges[index] = (pending[index].last?.baseline ?? baselines[index])?.since
        }
        let days: Set<LocalDay> = Set(
            pending.joined().map { LocalDay(Timestamp($0.end.rawValue - 1), in: zone) })
        for day in days.sorted() {
            let period: Range<Timestamp> = day.start(in: zone)..<day.end(in: zone)
            guard hasSettled(period.upperBound, now: now) else { break }
            close(period)
        }
    }

    private func withoutOverlap(_ step: Step) -> Step {
        guard step.nanojoules > 0 else { return step }
        // The other counters were recorded without this one while it was silent.
        let isLate: Bool =
            step.start.rawValue + Timestamp.secondsPerDay < progress.end.rawValue
            && step.end.rawValue - step.start.rawValue > Self.waitingSeconds
        let overlaps: Bool =
            isLate || step.end <= progress.end
            || recorded.contains { $0.overlaps(step.start..<step.end) }
        guard overlaps || step.start < progress.floor else { return step }
        return Step(
            start: step.start, baseline: step.baseline, isRestart: isLate)
    }

    private func hasSettled(_ end: Timestamp, now: Timestamp) -> Bool {
        if end.rawValue + Self.waitingSeconds <= now.rawValue { return true }
        return end.rawValue + Self.settlingSeconds <= now.rawValue
            && pending.allSatisfy { ($0.last?.end ?? end) > end }
    }

    private mutating func close(_ day: Range<Timestamp>) {
        let next: [Step] = pending.compactMap {
            $0.first { $0.end > day.upperBound && $0.nanojoules > 0 }
        }
        // A counter was not read all day, so this day becomes part of a longer window.
        guard !hasEnergy(next, before: day.lowerBound) else { return }
        let steps: [Step] = take(until: day.upperBound)
        let last: Timestamp = steps.map(\.end).max() ?? day.upperBound
        let end: Timestamp = hasEnergy(next, before: day.upperBound) ? last : day.upperBound
        // Other readings can divide the day.
        let parts: [Timestamp: [Step]] = Dictionary(grouping: steps.filter { $0.nanojoules > 0 }) {
            step in
            recorded.map(\.upperBound).filter { $0 <= step.start }.max() ?? progress.floor
        }
        for (floor, part) in parts.sorted(by: { $0.key < $1.key }) {
            let first: Timestamp = part.map(\.start).min() ?? day.lowerBound
            let start: Timestamp = hasEnergy(part, before: day.lowerBound) ? first : day.lowerBound
            let limit: Timestamp = recorded.map(\.lowerBound).filter { $0 > first }.reduce(end, min)
            add(
                part, from: max(start < limit ? start : first, floor, progress.floor, progress.end),
                to: limit)
        }
        // Later runs do not see the readings before the last window.
        progress.floor = recorded.map(\.upperBound).filter { $0 <= progress.end }.reduce(
            progress.floor, max)
    }

    private func hasEnergy(_ steps: [Step], before time: Timestamp) -> Bool {
        steps.reduce(0) { $0 + ($1.start < time ? $1.nanojoules : 0) } > dawnEnergy
    }

    private mutating func take(until end: Timestamp) -> [Step] {
        var taken: [Step] = []
        for index in pending.indices {
            while let step: Step = pending[index].first, step.end <= end {
                taken.append(pending[index].removeFirst())
                baselines[index] = step.baseline
                if step.isRestart { restarts[index] = step.end }
            }
        }
        return taken
    }

    private mutating func add(_ steps: [Step], from start: Timestamp, to end: Timestamp) {
        let energy: Int128 = steps.reduce(Int128(progress.nanojoules)) { $0 + $1.nanojoules }
        progress.nanojoules = Int64(energy % Self.wattHour)
        guard energy >= Self.wattHour, start < end else { return }
        windows.append(
            Window(period: start..<end, energy: WattHours(UInt64(clamping: energy / Self.wattHour)))
        )
        progress.end = end
    }
}
