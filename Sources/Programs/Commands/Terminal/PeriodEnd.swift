import ArgumentParser
import Primitives

/// The end of a period, as its last day or as the first moment after it.
struct PeriodEnd: ParsableArguments {
    static let throughHelp: String = "The last day, YYYY-MM-DD, which is included."
    static let untilHelp: String = "Instead of --through: the first day or time that is excluded."
    static var missing: ValidationError { ValidationError("give --through or --until") }

    @Option(help: ArgumentHelp(throughHelp)) var through: String?
    @Option(help: ArgumentHelp(untilHelp)) var until: LocalMoment?

    /// The value of `--until` that means the same as the two options.
    static func until(_ until: String?, through: String?) throws -> String? {
        guard let through else { return until }
        guard until == nil else { throw ValidationError("give --through or --until, not both") }
        guard let last = Moment(argument: through), last.isDay else {
            throw ValidationError("--through: \(through.prefix(80)) is not a day, YYYY-MM-DD")
        }
        return Timestamp(last.timestamp.rawValue + Timestamp.secondsPerDay).isoDate
    }

    /// - Parameter zone: the value of `--time-zone`.
    func timestamp(in zone: String? = nil) throws -> Timestamp? {
        try PeriodEnd.until(until?.text, through: through).map {
            try TimeZoneOption.timestamp($0, in: zone, through == nil ? "--until" : "--through")
        }
    }
}
