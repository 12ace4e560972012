import ArgumentParser
import Primitives
import Workflows

/// The time for which energy is claimed.
struct ClaimedPeriod: ParsableArguments {
    @Option(help: "The calendar year, such as 2025.") var year: YearArgument?
    @Option(help: "First day of the period, YYYY-MM-DD, or its first moment, UTC.")
    var from: Moment?
    @Option(help: ArgumentHelp(PeriodEnd.throughHelp)) var through: Moment?
    @Option(help: ArgumentHelp(PeriodEnd.untilHelp)) var until: Moment?

    /// Whether the period is given in dates rather than exact moments.
    var isInDays: Bool { [from, until].allSatisfy { $0?.isDay ?? true } }

    /// - Throws: a usage error unless one period is given.
    func moments() throws -> Period {
        if let year {
            guard from == nil, through == nil, until == nil,
                let start = CivilDay(year: Int(year.value), month: 1, day: 1)?.start,
                let last = CivilDay(year: Int(year.value), month: 12, day: 31)?.start
            else { throw ValidationError("--year covers the whole period: remove the other dates") }
            return Period(start: start, end: Timestamp(last.rawValue + Timestamp.secondsPerDay))
        }
        guard let from, (through == nil) != (until == nil) else {
            throw ValidationError(
                "the period is missing: --year 2025, or --from 2025-01-01 --through 2025-06-30")
        }
        if let through {
            let day = through.timestamp.rawValue / Timestamp.secondsPerDay
            return Period(
                start: from.timestamp, end: Timestamp((day + 1) * Timestamp.secondsPerDay))
        }
        return Period(start: from.timestamp, end: until?.timestamp ?? from.timestamp)
    }

    /// Names the last day, because "until" a day is ambiguous.
    static func words(_ period: Period) -> String {
        let last = Timestamp(max(period.start.rawValue, period.end.rawValue - 1))
        return "\(period.start.isoDate) to \(last.isoDate), both days included"
    }
}
