/// Finds the columns of energy that only repeat another one: its copy, running sum or daily sum.
///
/// Every row is compared, because columns that agree for a night may differ later.
struct ColumnRelations {
    struct Pair: Hashable {
        let derived: Int
        let source: Int
    }

    private struct Cell {
        let energy: Int128
        /// The value of the last written digit.
        let rounding: Int128
    }

    /// The work grows with the square of the columns.
    private static let columnLimit: Int = 12

    private(set) var copies: Set<Pair> = []
    var runningSums: Set<Pair> = []
    /// The columns with nothing but zeros and blanks.
    private(set) var empty: Set<Int> = []
    /// How often a rise agreed exactly, or clearly above the rounding. Once can be chance.
    private var agreements: [Pair: Int] = [:]

    init(_ places: [Int], _ head: TableHead, device: Int?) throws(IntakeError) {
        guard (2...Self.columnLimit).contains(places.count), let table = head.table else { return }
        let pairs: [Pair] = places.flatMap { one in places.map { Pair(derived: one, source: $0) } }
            .filter { $0.derived != $0.source }
        copies = Set(pairs)
        runningSums = copies
        empty = Set(places)
        let hasCommas: Bool = places.flatMap { head.columns[$0].texts }
            .contains { NumberForm(Array($0.utf8))?.mark == .comma }
        func cell(_ place: Int, _ record: TableRecord) -> Cell? {
            Self.cell(record.text(place), head.columns[place], hasCommas ? .comma : .point)
        }
        var previous: [String: [Int: Cell]] = [:]
        try table.forEachRecord(below: head.firstLine - 1) { record in
            guard !RowReader.totals.contains(record.text(0).lowercased()) else { return true }
            var cells: [Int: Cell] = [:]
            for place in places { cells[place] = cell(place, record) }
            compare(cells, with: previous.updateValue(cells, forKey: record.text(device)))
            return !copies.isEmpty || !runningSums.isEmpty || !empty.isEmpty
        }
        runningSums = runningSums.filter { agreements[$0, default: 0] > 1 }.subtracting(copies)
        for pair in pairs where head.columns[pair.derived].repeats * 2 >= head.rowCount {
            let days: [String: [TableRecord]] = .init(grouping: head.rows) { $0.text(pair.derived) }
            let sums: Int = days.values.count { rows in
                guard let stated = cell(pair.derived, rows[0]) else { return false }
                let sum: Int128 = rows.compactMap { cell(pair.source, $0)?.energy }.reduce(0, +)
                return rows.count > 2 && sum > 0 && abs(sum - stated.energy) <= sum / 100
            }
            if sums * 2 >= days.count { runningSums.insert(pair) }
        }
    }

    /// The running sums, and those of the given columns that copy an earlier one of them.
    func repeated(preferring wholes: [Int]) -> Set<Int> {
        let later: [Pair] = copies.filter { pair in
            wholes.drop { $0 != pair.source }.contains(pair.derived)
        }
        return Set(runningSums.union(later).map(\.derived))
    }

    private static func cell(
        _ text: String, _ column: TableHead.Column, _ mark: DecimalMark
    ) -> Cell? {
        let unit: EnergyUnit = column.energyUnit ?? .kilowattHour
        let number: String = String(EnergyCell(text).number.trimmingPrefix("-"))
        guard let value = try? unit.measurement(number, .known(mark)) else { return nil }
        let rounding: Int128 = (0..<max(0, value.lastDigit)).reduce(1) { power, _ in power * 10 }
        return Cell(energy: Int128(value.energy.rawValue), rounding: rounding)
    }

    private mutating func compare(_ cells: [Int: Cell], with earlier: [Int: Cell]?) {
        empty = empty.filter { [nil, 0].contains(cells[$0]?.energy) }
        copies = copies.filter { cells[$0.derived]?.energy == cells[$0.source]?.energy }
        guard let earlier else { return }
        for pair in runningSums {
            guard let sum = cells[pair.derived], let before = earlier[pair.derived] else {
                continue
            }
            // A counter is read before or after its row, and rows may come newest first.
            let rise: Int128 = abs(sum.energy - before.energy)
            let rounding: Int128 = min(sum.rounding, before.rounding)
            let values: [Cell] = [cells[pair.source], earlier[pair.source]].compactMap(\.self)
            let hasRestarted: Bool =
                sum.energy == cells[pair.source]?.energy
                || before.energy == earlier[pair.source]?.energy
            if values.contains(where: { abs($0.energy - rise) <= max(rounding, $0.rounding) }) {
                let isExact: Bool = rise > 0 && values.contains { $0.energy == rise }
                if isExact || rise > 4 * rounding { agreements[pair, default: 0] += 1 }
            } else if !hasRestarted {
                runningSums.remove(pair)
            }
        }
    }
}
