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
    }

    private var entries: [Entry] = []

    mutating func add(_ read: ReadRecord) {
        var end = read.end.rawValue
        // A spreadsheet's 00:15 can come out as 00:14:59.999.
        let start = read.start.map { $0.rawValue % 900 == 899 ? Timestamp($0.rawValue + 1) : $0 }
        // Utilities name a period's last minute or second: 23:59 or 23:59:59.
        if start?.rawValue.isMultiple(of: 900) == true, [840, 899].contains(end % 900) {
            end = min(end + 900 - end % 900, Timestamp.maximum.rawValue)
        }
        entries.append(
            Entry(
                energy: read.nanoWattHours, line: read.line, end: Timestamp(end), start: start,
                isCounter: read.kind == .aggregate))
    }

    /// Some exports end with a row that has the period and the sum of all others, and no label.
    private var withoutTotal: ArraySlice<Entry> {
        let others: ArraySlice<Entry> = entries.dropLast()
        guard others.count > 1, let last = entries.last, let start = last.start,
            others.allSatisfy({ start <= ($0.start ?? $0.end) && $0.end <= last.end })
        else { return entries[...] }
        let sum: UInt128 = others.reduce(0) { $0 + $1.energy.rawValue }
        let difference: UInt128 = max(sum, last.energy.rawValue) - min(sum, last.energy.rawValue)
        return difference <= sum / 10_000 ? others : entries[...]
    }

    /// The rows in order of time and in whole watt-hours.
    ///
    /// - Parameter covered: the 10⁻⁹ Wh of a line that other instruments cover.
    func rows(covered: (Int) -> UInt128) throws(RowProblem) -> [ConsumptionFile.Row] {
        var rows: [ConsumptionFile.Row] = []
        var (carry, pending) = (FractionCarry.zero, UInt128(0))
        var previous: Entry?
        for entry in withoutTotal.sorted(by: { ($0.end, $0.line) < ($1.end, $1.line) }) {
            defer { previous = entry }
            func problem(_ text: Phrase) -> RowProblem { .init(line: entry.line, message: text) }
            var energy = entry.energy
            if entry.isCounter {
                guard let previous, previous.isCounter else { continue }
                guard previous.energy <= energy,
                    let gain = NanoWattHours(energy.rawValue - previous.energy.rawValue)
                else {
                    throw problem(
                        Phrase(
                            "the counter is lower than in line {line}",
                            ["line": String(previous.line)]))
                }
                energy = gain
            }
            guard let start = entry.start ?? previous?.end else { throw problem(Phrase("no time")) }
            if let previous, start < previous.end || entry.end == previous.end {
                throw problem(
                    Phrase(
                        "the period overlaps that of line {line}, which is of the same site",
                        ["line": String(previous.line)]))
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
}

extension [ConsumptionFile.Row] {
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
