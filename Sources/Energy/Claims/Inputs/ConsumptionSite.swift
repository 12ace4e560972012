/// The consumption of one site.
package struct ConsumptionSite: Codable, Equatable, Sendable {
    /// The energy of one interval.
    package struct Row: Equatable, Sendable {
        package var time: Range<Int>
        package var wattHours: Int
        /// The part that other instruments cover.
        package var other: Int

        package init(_ time: Range<Int>, wattHours: Int, other: Int = 0) {
            (self.time, self.wattHours, self.other) = (time, wattHours, other)
        }

        package var isHourly: Bool { time.count <= Seconds.hour }
        var demand: Int { wattHours - other }
    }

    /// Consecutive rows of one length.
    struct Run: Codable, Equatable, Sendable {
        let start: Int
        let seconds: Int
        var wattHours: [Int]
        var other: [Int]?

        var end: Int { start + seconds * wattHours.count }
    }

    package let name: String
    package let country: String
    /// The claim's period in the site's local time.
    package let start: Int
    package let end: Int
    /// Its own factors, in milligrams per kWh.
    package var average: Int?
    package var residual: Int?
    /// For each month after the first, the seconds by which summer time moves its start. Nil if all
    /// months keep the offset of the first day.
    package var monthShifts: [Int]?
    private(set) var runs: [Run] = []

    /// Cuts rows to the period, by seconds, and adds up the parts of each hour.
    ///
    /// - Parameter rows: ascending, without overlap.
    package init(name: String, country: String, period: Range<Int>, rows: [Row]) {
        (self.name, self.country, start, end) = (
            name, country, period.lowerBound, period.upperBound
        )
        var kept: [Row] = []
        for whole in rows where whole.time.overlaps(period) {
            let other: Int = whole.time.share(of: whole.other, in: period)
            var row: Row = Row(
                whole.time.clamped(to: period),
                wattHours: whole.time.share(of: whole.demand, in: period) + other, other: other)
            if let last = kept.last, last.time.upperBound == row.time.lowerBound,
                (last.time.lowerBound - start) / Seconds.hour == (row.time.upperBound - 1 - start)
                    / Seconds.hour
            {
                kept.removeLast()
                row = Row(
                    last.time.lowerBound..<row.time.upperBound,
                    wattHours: last.wattHours + row.wattHours, other: last.other + row.other)
            }
            kept.append(row)
        }
        let hasOther: Bool = kept.contains { $0.other > 0 }
        for row in kept {
            if runs.last?.end != row.time.lowerBound || runs.last?.seconds != row.time.count {
                runs.append(
                    Run(
                        start: row.time.lowerBound, seconds: row.time.count, wattHours: [],
                        other: hasOther ? [] : nil))
            }
            runs[runs.count - 1].wattHours.append(row.wattHours)
            runs[runs.count - 1].other?.append(row.other)
        }
    }

    package var rows: [Row] {
        runs.flatMap { run in
            run.wattHours.enumerated().map { index, wattHours in
                let start: Int = run.start + index * run.seconds
                return Row(
                    start..<start + run.seconds, wattHours: wattHours, other: run.other?[index] ?? 0
                )
            }
        }
    }

    /// The times of its period without a row.
    package var gaps: [Range<Int>] {
        zip([start] + runs.map(\.end), runs.map(\.start) + [end]).filter { $0 < $1 }.map { $0..<$1 }
    }

    func isValid(in period: Range<Int>) -> Bool {
        func isNear(_ time: Int, _ other: Int) -> Bool {
            (other - Seconds.zone...other + Seconds.zone).contains(time)
        }
        guard name.isName, country.isCountry, [average, residual].areFactors, start < end,
            isNear(start, period.lowerBound), isNear(end, period.upperBound)
        else { return false }
        if let monthShifts {
            guard (1...19).contains(monthShifts.count),
                monthShifts.allSatisfy((-2 * Seconds.hour...2 * Seconds.hour).contains)
            else { return false }
        }
        var next: Int = start
        for run in runs {
            let other: [Int] = run.other ?? run.wattHours
            guard (next...end).contains(run.start), (1...end - start).contains(run.seconds),
                run.end <= end, !run.wattHours.isEmpty,
                other.count == run.wattHours.count,
                zip(other, run.wattHours).allSatisfy({ 0 <= $0 && $0 <= $1 })
            else { return false }
            next = run.end
        }
        return true
    }
}
