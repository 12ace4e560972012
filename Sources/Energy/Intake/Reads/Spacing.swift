import Primitives

/// How long the window of a row with one time is.
enum Step: Hashable, Sendable {
    case seconds(Int)
    /// Calendar months, which are not all of one length.
    case months(Int)

    static let day = Step.seconds(Int(Timestamp.secondsPerDay))

    /// From one time to a later one, both on the same clock.
    init(from: Int, to: Int) {
        let day = Int(Timestamp.secondsPerDay)
        if to - from >= 28 * day, (to - from).isMultiple(of: day), from >= 0 {
            let (first, last) = (CivilDay(Timestamp(UInt64(from))), CivilDay(Timestamp(UInt64(to))))
            if first.day == last.day {
                self = .months((last.year - first.year) * 12 + last.month - first.month)
                return
            }
        }
        self = .seconds(to - from)
    }

    var isUsual: Bool {
        [60, 300, 600, 900, 1_800, 3_600, 86_400, 604_800].contains(seconds) || self == .months(1)
    }

    /// Roughly, for comparisons.
    var seconds: Int {
        switch self {
        case .seconds(let seconds): seconds
        case .months(let months): months * 2_629_746
        }
    }

    /// The time that is this much later, or earlier.
    func shift(_ time: Int, isBack: Bool = false) -> Int {
        switch self {
        case .seconds(let seconds): return isBack ? time - seconds : time + seconds
        case .months(let months):
            guard time >= 0 else { return time }
            let moment = Timestamp(UInt64(time))
            let day = CivilDay(moment)
            let ordinal = day.year * 12 + day.month - 1 + (isBack ? -months : months)
            let (year, month) = (ordinal / 12, ordinal % 12 + 1)
            let date: Int = min(day.day, CivilDay.days(inMonth: month, of: year))
            guard let shifted = CivilDay(year: year, month: month, day: date) else { return time }
            return Int(shifted.start.rawValue) + time % Int(Timestamp.secondsPerDay)
        }
    }
}

/// The distances between a device's rows, kept as runs of equal ones: an ordinary file has few.
struct Spacing: Sendable {
    private struct Run {
        var from: Int
        let step: Step
        var count: Int
    }

    /// More runs than this have no order in them.
    private static let runLimit = 20_000
    static let shortestBill = 25 * Step.day.seconds

    private var runs: [Run] = []

    /// The distances that are lengths of rows; the others are holes.
    ///
    /// A length occurs twice in a row. But a few equal multiples of a shorter distance are holes
    /// too, unless the logger has changed to a usual length for good.
    private var steps: Set<Step> {
        guard let shortest, let first = runs.firstIndex(where: { $0.step == shortest }),
            let last = runs.lastIndex(where: { $0.step == shortest })
        else { return [] }
        return Set(
            runs.indices.filter { runs[$0].count > 1 }.map { index in
                let run: Run = runs[index]
                let isChange: Bool = run.step.isUsual && !(first...last).contains(index)
                let isHole: Bool =
                    run.count < 6 && !isChange && shortest.isUsual
                    && run.step.seconds.isMultiple(of: shortest.seconds)
                return isHole ? shortest : run.step
            })
    }

    /// Takes the distance between two rows that follow each other.
    mutating func add(_ one: Int, _ other: Int) {
        guard one != other, runs.count < Spacing.runLimit else { return }
        let from = min(one, other)
        let step = Step(from: from, to: max(one, other))
        if let last = runs.last, last.step == step {
            runs[runs.count - 1].count += 1
            runs[runs.count - 1].from = min(last.from, from)
        } else {
            runs.append(Run(from: from, step: step, count: 1))
        }
    }

    /// Whether rows have so many different distances that none of them is a window's length.
    var isIrregular: Bool {
        runs.count >= Spacing.runLimit || (runs.count > 8 && steps.isEmpty && !isLikeBills)
    }

    /// Whether at least half of the rows are about a month apart, or more.
    var isLikeBills: Bool { median.map { $0.seconds >= Spacing.shortestBill } == true }

    /// The shortest distance of about a month or more, if the rows are like bills.
    var shortestMonths: Step? {
        let long: [Step] = runs.map(\.step).filter { $0.seconds >= Spacing.shortestBill }
        return isLikeBills ? long.min { $0.seconds < $1.seconds } : nil
    }

    private var median: Step? {
        var rest = runs.reduce(0) { $0 + $1.count } / 2
        for run in runs.sorted(by: { $0.step.seconds < $1.step.seconds }) {
            rest -= run.count
            if rest < 0 { return run.step }
        }
        return nil
    }

    /// The shortest distance between two rows.
    var shortest: Step? { runs.map(\.step).min { $0.seconds < $1.seconds } }

    /// Whether this distance occurs too often in a row to be a few equal holes.
    func hasLongRun(of step: Step) -> Bool { runs.contains { $0.step == step && $0.count >= 6 } }

    /// The length that most rows have; nil for a single row.
    var common: Step? {
        guard runs.count > 1 else { return runs.first?.step }
        let steps: Set<Step> = steps
        var counts: [Step: Int] = [:]
        for run in runs where steps.isEmpty || steps.contains(run.step) {
            counts[run.step, default: 0] += run.count
        }
        if steps.isEmpty, let shortest, shortest.isUsual, !isLikeBills,
            runs.allSatisfy({ $0.step.seconds.isMultiple(of: shortest.seconds) })
        {
            return shortest
        }
        // Of two that are as frequent, the longer one may be a hole.
        return counts.min { ($1.value, $0.key.seconds) < ($0.value, $1.key.seconds) }?.key
    }

    /// Rows of a day or more that are missing between others, and when the first one would be.
    var missing: (count: Int, first: Int)? {
        guard case .seconds(let length)? = common, length >= Step.day.seconds else { return nil }
        var count: Int = 0
        var first: Int = .max
        for run in runs {
            // A longer distance is a mistyped year.
            guard case .seconds(let step) = run.step, step > length, step.isMultiple(of: length),
                step <= ReadOptions.maximumIntervalSeconds
            else { continue }
            count += run.count * (step / length - 1)
            first = min(first, run.from + length)
        }
        return count > 0 ? (count, first) : nil
    }

    /// The lengths in order of time, where they change; nil for a single row.
    ///
    /// - Parameter isStrict: whether a few equal holes must not pass for longer windows.
    func lengths(isStrict: Bool = false) -> Lengths? {
        guard var common else { return nil }
        if self.steps.isEmpty, common.seconds < Spacing.shortestBill, runs.count > 2,
            common.seconds > Step.day.seconds, let shortestMonths
        {
            common = shortestMonths
        }
        let steps = isStrict ? Set(runs.filter { $0.count >= 6 }.map(\.step)) : steps
        let shortestStep = steps.min { $0.seconds < $1.seconds }
        let known = runs.filter {
            steps.contains($0.step) && (!isStrict || $0.count >= 6 || $0.step == shortestStep)
        }.sorted { $0.from < $1.from }
        var changes: [(from: Int, step: Step)] = []
        for run in known where changes.last?.step != run.step {
            changes.append((run.from, run.step))
        }
        var lengths = Lengths(
            common: common, firstTime: runs.map(\.from).min(),
            changes: changes.count > 1 ? changes : [])
        // The first row after a hole is as long as the rows that follow it.
        let starts: [Int: Step] = Dictionary(lengths.changes.map { ($0.from, $0.step) }) { $1 }
        for hole in runs where hole.count == 1 && !steps.contains(hole.step) {
            let end: Int = hole.step.shift(hole.from)
            if let step = starts[end], step.seconds < hole.step.seconds {
                lengths.before[end] = step
            }
        }
        let bill: Step? = runs.count > 1 && isLikeBills ? median : nil
        // A window ends at a neighbour that comes a little early, and a bill at the next bill.
        for run in runs where !steps.contains(run.step) && run.step != common {
            let usual = lengths.step(at: run.from, isEnd: false).seconds
            let near = bill.map { Step.day.seconds..<$0.seconds * 3 / 2 } ?? usual * 3 / 4..<usual
            let isPart: Bool = run.step.isUsual && run.step.seconds < usual
            guard near.contains(run.step.seconds) || isPart,
                run.step.seconds < 2 * usual - usual / 10
            else { continue }
            lengths.after[run.from] = run.step
            lengths.before[run.step.shift(run.from)] = run.step
        }
        return lengths
    }

    /// What ``Spacing`` found, for a row at a time.
    struct Lengths: Sendable {
        let common: Step
        let firstTime: Int?
        fileprivate let changes: [(from: Int, step: Step)]
        /// The lengths of single windows, by their start and by their end.
        fileprivate var after: [Int: Step] = [:]
        fileprivate var before: [Int: Step] = [:]

        static func even(_ step: Step) -> Lengths {
            Lengths(common: step, firstTime: nil, changes: [])
        }

        var isEven: Bool { changes.isEmpty && after.isEmpty }

        var longest: Step {
            let all: [Step] = changes.map(\.step) + Array(after.values)
            return all.reduce(common) { $1.seconds > $0.seconds ? $1 : $0 }
        }

        /// - Parameter isEnd: whether the row's time is the end of its window.
        func step(at time: Int, isEnd: Bool) -> Step {
            if let single = isEnd ? before[time] : after[time] { return single }
            var (low, high) = (0, changes.count)
            while low < high {
                let middle = (low + high) / 2
                let isBefore =
                    changes[middle].from < time || (!isEnd && changes[middle].from == time)
                if isBefore { low = middle + 1 } else { high = middle }
            }
            return low > 0 ? changes[low - 1].step : changes.first?.step ?? common
        }
    }
}
