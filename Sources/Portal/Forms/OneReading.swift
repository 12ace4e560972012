import Client
import Foundation
import Intake
import Markup
import Primitives

/// A reading that somebody types in: which device, which days, how many kWh.
struct OneReading {
    let values: FormValues
    /// What is wrong with which field; nothing before the form was sent.
    private(set) var problems: [String: String] = [:]
    /// The table with one row that it is; nil where something is wrong.
    private(set) var table: String?

    init(_ values: FormValues) {
        self.values = values
        guard !values.filled.isEmpty else { return }
        let days = ["from", "to"].map { Moment(argument: values[$0])?.timestamp }
        for (name, day) in zip(["from", "to"], days) where day == nil {
            problems[name] = "A day, such as 2026-06-30."
        }
        if let from = days[0], let to = days[1], to < from {
            problems["to"] = "That is before the first day."
        } else if let to = days[1], to.rawValue + Timestamp.secondsPerDay > Entrance.now {
            problems["to"] = "That day has not ended yet."
        }
        let energy = values.number("energy", places: 6, &problems)
        if values["device"].isEmpty { problems["device"] = "Which one?" }
        guard problems.isEmpty, let from = days[0], let to = days[1], let energy else { return }
        // Up to the end of its last day.
        let end = Timestamp(to.rawValue + 86_400)
        table =
            DelimitedText.line(["device", "start", "end", "wh"])
            + DelimitedText.line([values["device"], "\(from)", "\(end)", energy.thousandth])
    }

    func fields(_ names: [String]) -> HTML {
        let fields: [HTML.FormField] = [
            .init("device", "Your name for the device", suggestions: names),
            .init("from", "First day", .input("date")), .init("to", "Last day", .input("date")),
            .init("energy", "kWh"),
        ]
        return values.html(fields, problems, of: "one")
    }
}
