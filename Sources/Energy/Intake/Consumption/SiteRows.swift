import Localization
import Primitives
import Wire

/// The rows of one site as they are read, in any order.
struct SiteRows {
    private struct Entry {
        let energy: NanoWattHours
        let line: Int
        let end: Timestamp
        let start: Timestamp?
        let isCounter: Bool

        var from: Timestamp { start ?? end }

        /// Two equal bills may be those of two meters, so only rows of up to a day count.
        func repeats(_ other: Entry) -> Bool {
            start == other.start && end == other.end && energy == other.energy
                && end.rawValue <= from.rawValue + 90_000
        }
    }

    private var entries: [Entry] = []

    mutating func add(_ read: ReadRecord) {
        var end = read.end.rawValue
        // A spreadsheet's 00:15 can come out as 00:14:59.999.
        var start = read.start.map { $0.rawValue % 900 == 899 ? Timestamp($0.rawValue + 1) : $0 }
        // A row that is stamped only with its last minute starts a minute early.
        if let early = start?.rawValue, early % 900 == 840, end % 900 == 840 {
            start = min(Timestamp(early + 60), .maximum)
        }
        // Utilities name a period's last minute or second: 23:59 or 23:59:59.
        if start?.rawValue.isMultiple(of: 900) == true, [840, 899].contains(end % 900) {
            end = min(end + 900 - end % 900, Timestamp.maximum.rawValue)
        }
        entries.append(
            Entry(
                energy: read.nanoWattHours, line: read.line, end: Timestamp(end), start: start,
                isCounter: read.kind == .aggregate))
    }

    /// On the day of a meter change, both meters fill their missing hours with zeros.
    ///
    /// - Returns: the number of zeros that are left out, because another row has their period.
    mutating func removePadding() -> Int {
        let count: Int = entries.count
        var taken: Set<[Timestamp]> = Set(
            entries.lazy.filter { $0.energy.rawValue > 0 }.map { [$0.from, $0.end] })
        entries = entries.filter {
            $0.energy.rawValue > 0 || taken.insert([$0.from, $0.end]).inserted
        }
        return count - entries.count
    }

    /// Leaves out the rows whose energy other rows already have.
    ///
    /// - Returns: their number.
    mutating func removeRedundant(covered: (Int) -> UInt128) -> Int {
        guard entries.allSatisfy({ $0.start != nil && !$0.isCounter }) else { return 0 }
        // A sum comes before its parts.
        let sorted: [Entry] = entries.sorted {
            ($0.from, $1.end, $0.line) < ($1.from, $0.end, $1.line)
        }
        var distinct: [Entry] = []
        for entry in sorted {
            if let last = distinct.last, entry.repeats(last),
                covered(entry.line) == covered(last.line)
            {
                continue
            }
            distinct.append(entry)
        }
        // Downloads that were joined share a few rows. Many equal rows may be a second meter.
        let areFew: Bool = (sorted.count - distinct.count) * 10 <= distinct.count
        entries = Self.withoutSums(areFew ? distinct : sorted)
        return sorted.count - entries.count
    }

    /// Exports mix in totals of days or of the whole file, with their period and no label.
    private static func withoutSums(_ sorted: [Entry]) -> [Entry] {
        var kept: [Entry] = []
        var rest: ArraySlice<Entry> = sorted[...]
        while let whole = rest.popFirst() {
            let parts: ArraySlice<Entry> = rest.prefix { $0.end <= whole.end }
            let sum: UInt128 = parts.reduce(0) { $0 + $1.energy.rawValue }
            let stated: UInt128 = whole.energy.rawValue
            if parts.count < 2 || max(sum, stated) - min(sum, stated) > sum / 10_000 {
                kept.append(whole)
            }
            kept += parts
            rest = rest.dropFirst(parts.count)
        }
        return kept
    }

    /// The lines of the first two rows that overlap. Call it after ``removeRedundant(covered:)``.
    var overlappingLines: [Int] {
        for (one, next) in zip(entries, entries.dropFirst()) {
            if next.from < one.end, one.from < next.end { return [one.line, next.line] }
        }
        return []
    }

    /// The rows in order of time and in whole watt-hours.
    ///
    /// - Parameter covered: the 10⁻⁹ Wh of a line that other instruments cover.
    func rows(covered: (Int) -> UInt128) throws(RowProblem) -> [ConsumptionFile.Row] {
        var rows: [ConsumptionFile.Row] = []
        var (carry, pending) = (FractionCarry.zero, UInt128(0))
        var previous: Entry?
        for entry in entries.sorted(by: { ($0.end, $0.line) < ($1.end, $1.line) }) {
            defer { previous = entry }
            func problem(_ text: Phrase) -> RowProblem { .init(line: entry.line, message: text) }
            var energy = entry.energy
            if entry.isCounter {
                guard let previous, previous.isCounter else { continue }
                guard previous.energy <= energy,
                    let gain = NanoWattHours(energy.rawValue - previous.energy.rawValue)
                else { throw problem(Self.fall(since: previous.line)) }
                energy = gain
            }
            guard let start = entry.start ?? previous?.end else { throw problem(Phrase("no time")) }
            if let previous, start < previous.end || entry.end == previous.end {
                throw overlap(of: entry, with: previous)
            }
            guard start < entry.end else { throw problem(Phrase("no time")) }
            guard covered(entry.line) <= energy.rawValue else {
                throw problem(Phrase("other instruments cover more than was consumed"))
            }
            let whole = carry.wattHours(of: energy).rawValue
            // The two fractions may complete a watt-hour in different rows.
            pending += covered(entry.line)
            let other = min(whole, UInt64(clamping: pending / NanoWattHours.perWattHour))
            pending -= UInt128(other) * NanoWattHours.perWattHour
            rows.append(
                ConsumptionFile.Row(
                    line: entry.line, start: start, end: entry.end, wattHours: whole,
                    otherWattHours: other))
        }
        guard rows.isEmpty, let only = previous else { return rows }
        throw RowProblem(line: only.line, message: Phrase("a counter needs a second value"))
    }

    static func fall(since line: Int) -> Phrase {
        Phrase("the counter is lower than in line {line}", ["line": String(line)])
    }

    /// A row that spans several others is named itself, since any one of those looks right.
    private func overlap(of entry: Entry, with previous: Entry) -> RowProblem {
        let long: Entry = previous.from < entry.from ? previous : entry
        let parts: Int = entries.count {
            long.from <= $0.from && $0.end <= long.end && (long.from < $0.from || $0.end < long.end)
        }
        guard parts > 1 else {
            return RowProblem(
                line: entry.line,
                message: Phrase(
                    "the period overlaps that of line {line}, which is of the same site",
                    ["line": String(previous.line)]))
        }
        return RowProblem(
            line: long.line,
            message: Phrase(
                "the period overlaps {rows} shorter ones of the same site: check its start and end",
                ["rows": parts]))
    }
}

extension [ConsumptionFile.Row] {
    /// The rows with over 50 times the load that nine in ten others do not exceed.
    var absurd: [Element] {
        func load(_ row: Element) -> Double { Double(row.wattHours) / Double(row.seconds) }
        let loads: [Double] = map(load).filter { $0 > 0 }.sorted()
        guard loads.count >= 3 else { return [] }
        return filter { load($0) > 50 * loads[(loads.count - 1) * 9 / 10] }
    }

    /// Whether the hours rise from nothing to a peak and fall again on every day of the week.
    /// An office that is dark at night has a plateau instead, or a weekend.
    var followTheSun: Bool {
        var hours = [UInt64](repeating: 0, count: 24)
        var weekdays = [UInt64](repeating: 0, count: 7)
        var days: Set<UInt64> = []
        for row in self where row.seconds <= 3_600 {
            let day = row.start.rawValue / Timestamp.secondsPerDay
            hours[Int(row.start.rawValue / 3_600 % 24)] += row.wattHours
            weekdays[Int(day % 7)] += row.wattHours
            days.insert(day)
        }
        let peak = hours.max() ?? 0
        let lit = (0..<24).filter { hours[$0] * 100 > peak }
        let edges = lit.filter { !lit.contains(($0 + 1) % 24) || !lit.contains(($0 + 23) % 24) }
        let hasWeekend = days.count >= 10 && (weekdays.min() ?? 0) * 5 < weekdays.max() ?? 0
        return (5...19).contains(lit.count) && edges.count == 2 && !hasWeekend
            && edges.allSatisfy { hours[$0] * 3 < peak }
            && hours.count { $0 * 10 >= peak * 7 } * 3 < lit.count * 2
    }
}
