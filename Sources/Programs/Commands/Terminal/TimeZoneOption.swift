import ArgumentParser
import Intake
import Primitives

/// A date, or a time with or without an offset: `2026-06-15`, `2026-06-15T10:00:00`.
struct LocalMoment: ExpressibleByArgument {
    let text: String

    init?(argument: String) {
        guard Moment(argument: argument) ?? Moment(argument: argument + "Z") != nil else {
            return nil
        }
        text = argument
    }
}

/// The zone of a command's dates and times.
struct TimeZoneOption: ParsableArguments {
    static let help: String =
        "Zone of dates and times without an offset, such as Asia/Kolkata; default UTC."

    @Option(help: ArgumentHelp(help)) var timeZone: String?

    static func zone(named name: String) throws -> Zone {
        guard let zone = try? ReadOptions.timeZone(named: name) else {
            throw ValidationError(
                "--time-zone: \(name) is not a time zone, such as Africa/Lagos or +05:30")
        }
        return zone
    }

    /// - Parameter option: named if the time does not exist or is ambiguous.
    func timestamp(_ moment: LocalMoment, _ option: String) throws -> Timestamp {
        try TimeZoneOption.timestamp(moment.text, in: timeZone, option)
    }

    static func timestamp(_ text: String, in timeZone: String?, _ option: String) throws
        -> Timestamp
    {
        guard let timeZone else {
            guard let utc = Moment(argument: text) else {
                throw ValidationError("\(option): \(text) needs Z, an offset or --time-zone")
            }
            return utc.timestamp
        }
        let zone = try TimeZoneOption.zone(named: timeZone)
        do {
            return try zone.moment(of: text)
        } catch {
            throw ValidationError("\(option): \(text) is not one moment in \(timeZone)")
        }
    }
}
