import Foundation
import Intake
import Ledger
import Primitives

/// Finds the rows of one device that are already recorded at another time, as happens when a file
/// is sent again with another time zone, or with its times as ends instead of starts.
///
/// The shift can change within a file, with summer time. So evidence is collected in runs.
struct ShiftedRows {
    /// Stands for a shift by one long row, whose seconds differ from month to month.
    static let oneRow: Int = .max
    /// A whole day is left out, since two clear days can be equal.
    static let longestShift: Int = 23 * 3_600
    private static let longRow: Int = 20 * 3_600
    private static let widestZone: Int = 14 * 3_600
    /// The information that equal values must have, so that chance is ruled out. A run needs less
    /// if it lasts as long as there is anything to compare.
    private static let bitsOfPart: Double = 30
    private static let bitsOfWhole: Double = 12

    private let rows: [Intake.ReadRecord]
    private let reads: [RecordedReads.Read]
    private let ending: [Int: RecordedReads.Read]
    private let starting: [Int: RecordedReads.Read]
    /// The indices of the rows that have energy.
    private let lit: [Int]
    /// The ends of the readings that no row repeats at its own time, ascending.
    private var unmatchedEnds: [Timestamp] = []
    /// The shifted rows, each with the reading that it repeats or revises.
    private(set) var pairs: [(record: Intake.ReadRecord, read: RecordedReads.Read)] = []
    /// The seconds from the last row to its reading; 0 if it is not shifted.
    private(set) var lastShift: Int = 0

    /// - Parameters:
    ///   - rows: energy, ascending.
    ///   - continuing: the shift of the row before these.
    ///   - finishesMove: whether they end a longer file that replaces readings.
    init(
        _ rows: [Intake.ReadRecord], among reads: [RecordedReads.Read], continuing: Int?,
        finishesMove: Bool = false
    ) {
        self.rows = rows
        self.reads = reads.filter { $0.row.energy != .zero }.sorted { $0.row.end < $1.row.end }
        ending = Dictionary(reads.map { (Int($0.row.end.rawValue), $0) }) { $1 }
        starting = Dictionary(reads.map { (Int($0.row.start.rawValue), $0) }) { $1 }
        lit = rows.indices.filter { rows[$0].nanoWattHours.wattHours != .zero }
        let matched: Set<Timestamp> = .init(lit.filter { isEqual($0, at: 0) }.map { rows[$0].end })
        unmatchedEnds = self.reads.map(\.row.end).filter { !matched.contains($0) }
        var shifts: [Int: Int] = [:]
        for shift in [continuing].compactMap(\.self) + candidates() {
            // A row that was refused the first time has no reading, and does not end a run.
            let comparable: [Int] = lit.filter { twin(of: $0, at: shift) != nil }
            for run in comparable.split(whereSeparator: { !isEqual($0, at: shift) })
            where shift == continuing && run.first == lit.first || isEvident(run, at: shift) {
                for index in run where shifts[index] == nil { shifts[index] = shift }
            }
        }
        if shifts.isEmpty, finishesMove { shifts = restOfMove() }
        guard let first = shifts.min(by: { $0.key < $1.key }) else { return }
        // A row between the runs may have been revised, but then its reading is of the same entry.
        let entries: Set<LogIndex> = .init(shifts.compactMap { twin(of: $0, at: $1)?.entry })
        let all: [Int] = Set(shifts.values).sorted()
        lastShift = first.value
        for index in rows.indices {
            let hasEnergy: Bool = rows[index].nanoWattHours.wattHours != .zero
            if let shift = shifts[index] {
                lastShift = shift
            } else if hasEnergy,
                let shift = ([lastShift, 0] + all).first(where: { isEqual(index, at: $0) })
            {
                lastShift = shift
            }
            guard lastShift != 0, let read = twin(of: index, at: lastShift),
                entries.contains(read.entry) || isEqual(index, at: lastShift)
            else { continue }
            pairs.append((rows[index], read))
        }
    }

    /// The readings that are the difference of two shifted counters. An earlier, shorter file may
    /// have recorded values that this one shows to be faulty.
    func steps(of counters: [Intake.ReadRecord], among reads: [RecordedReads.Read])
        -> [RecordedReads.Read]
    {
        let values: [Int: UInt64] = Dictionary(
            counters.map { (Int($0.end.rawValue), $0.counter.wattHours) }
        ) { $1 }
        guard lastShift != 0, abs(lastShift) != Self.oneRow, let first = pairs.first?.read.row.start
        else { return [] }
        return reads.filter { read in
            guard let start = values[Int(read.row.start.rawValue) - lastShift],
                let end = values[Int(read.row.end.rawValue) - lastShift]
            else { return false }
            return read.row.start >= first && start <= end
                && end - start == read.row.energy.rawValue
        }
    }

    private func twin(of index: Int, at shift: Int) -> RecordedReads.Read? {
        let end: Int = .init(rows[index].end.rawValue)
        return switch shift {
        case Self.oneRow: starting[end]
        case -Self.oneRow: rows[index].start.flatMap { ending[Int($0.rawValue)] }
        default: ending[end + shift]
        }
    }

    private func isEqual(_ index: Int, at shift: Int) -> Bool {
        twin(of: index, at: shift).map { rows[index].mayCount(as: $0.row.energy) } == true
    }

    /// The distances at which several new values are recorded, the most frequent first.
    private func candidates() -> [Int] {
        let new: [Int] = lit.filter { !isEqual($0, at: 0) }
        guard !new.isEmpty else { return [] }
        var ends: [SIMD2<UInt64>: [Int]] = [:]
        for read in reads {
            let end: UInt64 = read.row.end.rawValue
            ends[[read.row.energy.rawValue, end / Timestamp.secondsPerDay], default: []].append(
                Int(end))
        }
        var votes: [Int: Int] = [:]
        for row in new.map({ rows[$0] }) {
            let end: Int = .init(row.end.rawValue)
            let length: Int = end - Int((row.start ?? row.end).rawValue)
            var found: [Int] = length >= Self.longRow ? [Self.oneRow, -Self.oneRow] : []
            let energy: UInt64 = row.nanoWattHours.wattHours.rawValue
            let day: UInt64 = row.end.rawValue / Timestamp.secondsPerDay
            for value in [energy, energy &+ 1] where row.mayCount(as: WattHours(value)) {
                for near in [day &- 1, day, day + 1] {
                    found += ends[[value, near], default: []].prefix(100).map { $0 - end }.filter {
                        abs($0) <= Self.longestShift
                            && ($0.isMultiple(of: 900) || abs($0) == length)
                    }
                }
            }
            for shift in found { votes[shift, default: 0] += 1 }
        }
        return votes.filter { $0.value >= (lit.count == 2 ? 2 : 3) }.sorted {
            ($1.value, $0.key) < ($0.value, $1.key)
        }
        .prefix(8).map(\.key)
    }

    private func isEvident(_ run: ArraySlice<Int>, at shift: Int) -> Bool {
        let values: [UInt64] = run.map { rows[$0].nanoWattHours.wattHours.rawValue }
        if lit.count == 2 { return isEvident(pair: values, at: shift) }
        guard Set(values).count >= 3, run.count(where: { !isEqual($0, at: 0) }) >= 3,
            !isPeriodic(run, at: shift)
        else { return false }
        if run.count == lit.count, abs(shift) <= Self.widestZone { return true }
        let resolution: UInt64 = Self.resolution(of: values)
        let bits: Double = zip(values, values.dropFirst()).reduce(0) {
            $0 + log2(1 + abs(Double($1.0) - Double($1.1)) / Double(resolution))
        }
        let twins: [Timestamp] = run.compactMap { twin(of: $0, at: shift)?.row.end }
        // When a run is refused, the file's other rows are recorded. They must not hide the run's
        // ends from the next attempt, which would then record its energy a second time.
        let firsts: [Timestamp?] = [reads.first?.row.end, unmatchedEnds.first]
        let lasts: [Timestamp?] = [reads.last?.row.end, unmatchedEnds.last]
        let opens: Bool = run.first == lit.first || firsts.contains(twins.first)
        let closes: Bool = run.last == lit.last || lasts.contains(twins.last)
        return bits >= (opens && closes ? Self.bitsOfWhole : Self.bitsOfPart)
    }

    /// An interrupted replacement can leave too few rows to show their shift. Their readings are
    /// then the next ones, and older than the one before them, which has moved.
    private func restOfMove() -> [Int: Int] {
        let new: [Int] = lit.filter { !isEqual($0, at: 0) }
        guard (1...2).contains(new.count), new.last == lit.last,
            let moved = reads.last(where: { $0.row.end < rows[new[0]].end })?.entry,
            let next = reads.first(where: { $0.row.end >= rows[new[0]].end && $0.entry < moved })
        else { return [:] }
        let shift: Int? = stride(from: 900, through: Self.widestZone, by: 900).first { shift in
            // One equal value among the readings of the following hours would be chance.
            guard twin(of: new[0], at: shift)?.row.end == next.row.end else { return false }
            return new.allSatisfy {
                isEqual($0, at: shift) && twin(of: $0, at: shift).map { $0.entry < moved } == true
            }
        }
        return new.reduce(into: [:]) { $0[$1] = shift }
    }

    /// Two values suffice if they have many digits, and came by themselves the first time too.
    private func isEvident(pair values: [UInt64], at shift: Int) -> Bool {
        guard Set(values).count == 2, abs(shift) <= Self.widestZone,
            !lit.contains(where: { isEqual($0, at: 0) }),
            let entry = twin(of: lit[0], at: shift)?.entry,
            twin(of: lit[1], at: shift)?.entry == entry,
            reads.count(where: { $0.entry == entry }) == 2
        else { return false }
        let resolution: UInt64 = Self.resolution(of: values)
        return values.reduce(0) { $0 + log2(Double($1 / resolution)) } >= Self.bitsOfWhole
    }

    /// The greatest common divisor.
    private static func resolution(of values: [UInt64]) -> UInt64 {
        var resolution: UInt64 = 0
        for var value in values {
            while value > 0 {
                resolution %= value
                swap(&resolution, &value)
            }
        }
        return resolution
    }

    /// Whether the rows repeat themselves at this distance, so that their equality shows nothing.
    private func isPeriodic(_ run: ArraySlice<Int>, at shift: Int) -> Bool {
        guard let first = run.first, abs(shift) != Self.oneRow else { return false }
        let time: Int = Int(rows[first].end.rawValue) - shift
        guard let other = rows.firstIndex(where: { $0.end.rawValue == time }) else { return false }
        let compared: [Int] = run.filter { rows.indices.contains($0 - first + other) }
        return compared.count >= 3
            && compared.allSatisfy {
                rows[$0].nanoWattHours == rows[$0 - first + other].nanoWattHours
            }
    }
}
