import Client
import FormData
import Intake
import Localization
import Primitives

/// A reading that a user types in.
struct SingleReading: Equatable {
    let device: String
    let period: Range<Timestamp>
    let milliwattHours: UInt64

    /// Nil if a field is invalid; `problems` then says why.
    init?(_ values: FormValues, now: Timestamp, _ problems: inout [String: String]) {
        let days = ["from", "to"].map { Moment(argument: values[$0])?.timestamp }
        for (name, day) in zip(["from", "to"], days) where day == nil {
            problems[name] = Phrase("Enter a date, such as 2026-06-30.").localized
        }
        let end = days[1].map { Timestamp($0.rawValue + Timestamp.secondsPerDay) }
        if let from = days[0], let to = days[1], to < from {
            problems["to"] = Phrase("That is before the first day.").localized
        } else if let end, end > now {
            problems["to"] = Phrase("That day has not ended yet.").localized
        }
        let energy = values.number("energy", places: 6, &problems)
        if values["device"].isEmpty {
            problems["device"] = Phrase("Enter the device's name.").localized
        }
        guard problems.isEmpty, let from = days[0], let end, let energy else { return nil }
        device = values["device"]
        period = from..<end
        milliwattHours = energy
    }

    /// The reading as a file with one row, which is reviewed like any other.
    var table: String {
        let energy = LocalNumber.text(milliwattHours, places: 3, in: .plain)
        return DelimitedText.line(["device", "start", "end", "wh"])
            + DelimitedText.line([device, "\(period.lowerBound)", "\(period.upperBound)", energy])
    }
}
