import Ledger
package import Localization
import Primitives
import Wire

/// Devices and a period as people ask for them, on the public page and in a reservation's form.
package struct DeviceWish {
    /// A field of such a form.
    package struct Question: Sendable {
        package let name: String
        package let label: Phrase
        /// The type of its input, where it has no choices.
        package var input = "text"
        package var choices: [(value: String, name: String)] = []
    }

    /// With choices in the current language.
    package static var questions: [Question] {
        [
            Question(name: "country", label: Phrase("Country")),
            Question(
                name: "offTaker", label: Phrase("Off-taker"),
                choices: ProtoOffTaker.options(or: Phrase("Any").localized)),
            Question(
                name: "kind", label: Phrase("Device type"),
                choices: ProtoDeviceKind.options(or: Phrase("Any").localized)),
            Question(name: "leastKilowatts", label: Phrase("Minimum size, kW")),
            Question(name: "mostKilowatts", label: Phrase("Maximum size, kW")),
            Question(name: "since", label: Phrase("Earliest commissioning year"), input: "number"),
            Question(name: "from", label: Phrase("First day"), input: "date"),
            Question(name: "to", label: Phrase("Last day"), input: "date"),
        ]
    }

    package private(set) var criteria = DeviceCriteria()
    /// The message for each invalid field.
    package private(set) var mistakes: [String: Phrase] = [:]

    /// - Parameter answer: nil for a field that is empty.
    package init(needsPeriod: Bool, _ answer: (String) -> String?) {
        var mistakes: [String: Phrase] = [:]
        func read<Value>(_ name: String, _ problem: Phrase, _ value: (String) -> Value?) -> Value? {
            let found = answer(name).flatMap(value)
            if found == nil, answer(name) != nil { mistakes[name] = problem }
            return found
        }
        func watts(_ name: String) -> UInt64? {
            guard let text = answer(name) else { return nil }
            do { return try LocalNumber.parse(text, places: 6) / 1_000 } catch {
                mistakes[name] = error.phrase
                return nil
            }
        }
        criteria.country = read("country", Phrase("No country has this code or name.")) {
            Country.named($0)?.code
        }
        criteria.offTaker = read("offTaker", Phrase("Choose one.")) { ProtoOffTaker(word: $0) }
        criteria.kind = read("kind", Phrase("Choose one.")) { ProtoDeviceKind(word: $0) }
        criteria.leastWatts = watts("leastKilowatts")
        criteria.mostWatts = watts("mostKilowatts")
        if criteria.mostWatts ?? .max < criteria.leastWatts ?? 0 {
            mistakes["mostKilowatts"] = Phrase("That is less than the minimum size.")
        }
        criteria.commissionedFrom = read("since", Phrase("A year, such as 2020.")) {
            Moment(argument: $0 + "-01-01")?.timestamp
        }
        let days = ["from", "to"].map { answer($0).flatMap { Moment(argument: $0)?.timestamp } }
        if let from = days[0], let to = days[1] {
            if to < from { mistakes["to"] = Phrase("That is before the first day.") }
            criteria.freeFrom = from
            criteria.freeUntil = Timestamp(to.rawValue + Timestamp.secondsPerDay)
        } else if needsPeriod || answer("from") != nil || answer("to") != nil {
            for (name, day) in zip(["from", "to"], days) where day == nil {
                mistakes[name] = Phrase("A day, such as 2027-01-31.")
            }
        }
        self.mistakes = mistakes
    }
}

extension DeviceCriteria {
    /// The energy that a reservation of the period can expect; a year's if there is no period.
    ///
    /// - Parameter recorded: the energy expected in time that has readings already.
    package func expected(of yearly: UInt64, without recorded: UInt64) -> UInt64 {
        guard let from = freeFrom, let until = freeUntil, from < until else { return yearly }
        let product = UInt128(yearly) * UInt128(until.rawValue - from.rawValue)
        let whole = UInt64(clamping: product / UInt128(365 * Timestamp.secondsPerDay))
        return whole - min(whole, recorded)
    }
}
