import Claims
import Intake
import LedgerSchema
import Primitives

/// Compares and joins the versions of a site from several files.
extension ConsumptionSite {
    /// The sites of a claim must differ in their names, whatever their countries.
    var identity: String { name.lowercased() }

    /// Whether it comes from a file that names no site.
    var isUnnamed: Bool { name == ConsumptionFile.unnamedSite }

    var hasCountrysName: Bool { Country.named(name)?.code.description == country }

    var coveredTime: RangeSet<Int> { RangeSet(rows.map(\.time)) }

    func includes(_ other: ConsumptionSite) -> Bool { has(other.rows) }

    /// Whether both have the same rows where their times overlap.
    func agrees(with other: ConsumptionSite) -> Bool {
        let covered: RangeSet<Int> = coveredTime
        return has(other.rows.filter { !covered.isDisjoint(RangeSet($0.time)) })
    }

    /// A row that is partly covered is shared by time.
    func rows(outside covered: RangeSet<Int>) -> [Row] {
        rows.flatMap { row in
            RangeSet(row.time).subtracting(covered).ranges.flatMap {
                ConsumptionSite(name: name, country: country, period: $0, rows: [row]).rows
            }
        }
    }

    func renamed(_ name: String) -> ConsumptionSite {
        var site: ConsumptionSite = .init(
            name: name, country: country, period: start..<end, rows: rows)
        site.average = average
        site.residual = residual
        site.monthShifts = monthShifts
        return site
    }

    /// A file knows summer time only where it has rows, so each end of the period and each month
    /// starts as the nearer file says.
    func joined(with new: ConsumptionSite, keeping kept: [Row]) -> ConsumptionSite {
        let oldTime: RangeSet<Int> = coveredTime
        let newTime: RangeSet<Int> = new.coveredTime
        func nearer(to time: Int) -> ConsumptionSite {
            !kept.isEmpty && oldTime.distance(to: time) < newTime.distance(to: time) ? self : new
        }
        let period: Range<Int> = nearer(to: start).start..<nearer(to: end).end
        var site: ConsumptionSite = .init(
            name: name, country: country, period: period,
            rows: (kept + new.rows).sorted { $0.time.lowerBound < $1.time.lowerBound })
        site.average = new.average
        site.residual = new.residual
        let first: CivilMonth = .init((start + Seconds.zone).timestamp)
        let last: CivilMonth = .init((max(start + Seconds.zone, end - Seconds.zone - 1)).timestamp)
        let shifts: [Int] = (first.ordinal...last.ordinal).dropFirst().enumerated().map {
            index, month in
            let source: ConsumptionSite = nearer(to: Int(CivilMonth(ordinal: month).start.rawValue))
            let own: Int = source.monthShifts?.dropFirst(index).first ?? 0
            let shift: Int = source.start + own - period.lowerBound
            // More than summer time means that the files were read in different zones.
            return abs(shift) <= 2 * Seconds.hour && shift.isMultiple(of: 1_800) ? shift : 0
        }
        site.monthShifts = shifts.allSatisfy { $0 == 0 } ? nil : shifts
        return site
    }

    /// Each file carries fractions of a watt-hour from its own first row, so equal rows can differ
    /// by one.
    private func has(_ others: [Row]) -> Bool {
        let own: [Range<Int>: Int] = Dictionary(
            rows.map { ($0.time, $0.wattHours) }, uniquingKeysWith: +)
        return others.allSatisfy { row in own[row.time].map { abs($0 - row.wattHours) <= 1 } == true
        }
    }
}

extension RangeSet<Int> {
    fileprivate func distance(to time: Int) -> Int {
        ranges.map { Swift.max(0, $0.lowerBound - time, time - $0.upperBound) }.min() ?? .max
    }
}
