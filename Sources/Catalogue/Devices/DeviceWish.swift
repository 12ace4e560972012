import Ledger
import Primitives
import Wire

/// Devices and a period as people ask for them, on the public page and in a reservation's form.
package struct DeviceWish {
    /// A field of such a form.
    package struct Question: Sendable {
        package let name: String
        package let label: String
        /// The type of its input, where it has no choices.
        package var input = "text"
        package var choices: [(value: String, name: String)] = []
    }

    package static let questions = [
        Question(name: "country", label: "Country"),
        Question(
            name: "offTaker", label: "Who uses the energy",
            choices: ProtoOffTaker.options(or: "anybody")),
        Question(
            name: "kind", label: "Kind of device", choices: ProtoDeviceKind.options(or: "any")),
        Question(name: "leastKilowatts", label: "Minimum size, kW"),
        Question(name: "mostKilowatts", label: "Maximum size, kW"),
        Question(name: "since", label: "Not older than the year", input: "number"),
        Question(name: "from", label: "First day", input: "date"),
        Question(name: "to", label: "Last day", input: "date"),
    ]

    package private(set) var criteria = DeviceCriteria()
    /// What is wrong with which field.
    package private(set) var problems: [String: String] = [:]

    /// - Parameter answer: nil for a field that is empty.
    package init(needsPeriod: Bool, _ answer: (String) -> String?) {
        var problems: [String: String] = [:]
        func read<Value>(_ name: String, _ problem: String, _ value: (String) -> Value?) -> Value? {
            let found = answer(name).flatMap(value)
            if found == nil, answer(name) != nil { problems[name] = problem }
            return found
        }
        func watts(_ text: String) -> UInt64? {
            // 1,000 may be a thousand.
            guard text.wholeMatch(of: /[1-9][0-9]{0,2},[0-9]{3}/) == nil else { return nil }
            return UInt64(millionth: text.replacing(",", with: ".")).map { $0 / 1_000 }
        }
        criteria.country = read("country", "No country has this code or name.") {
            Country.named($0)?.code
        }
        criteria.offTaker = read("offTaker", "Choose one.") { ProtoOffTaker(word: $0) }
        criteria.kind = read("kind", "Choose one.") { ProtoDeviceKind(word: $0) }
        criteria.leastWatts = read("leastKilowatts", "A number, such as 5 or 0.5.", watts)
        criteria.mostWatts = read("mostKilowatts", "A number, such as 5 or 0.5.", watts)
        if criteria.mostWatts ?? .max < criteria.leastWatts ?? 0 {
            problems["mostKilowatts"] = "That is less than the minimum size."
        }
        criteria.commissionedFrom = read("since", "A year, such as 2020.") {
            Moment(argument: $0 + "-01-01")?.timestamp
        }
        let days = ["from", "to"].map { answer($0).flatMap { Moment(argument: $0)?.timestamp } }
        if let from = days[0], let to = days[1] {
            if to < from { problems["to"] = "That is before the first day." }
            criteria.freeFrom = from
            criteria.freeUntil = Timestamp(to.rawValue + Timestamp.secondsPerDay)
        } else if needsPeriod || answer("from") != nil || answer("to") != nil {
            for (name, day) in zip(["from", "to"], days) where day == nil {
                problems[name] = "A day, such as 2027-01-31."
            }
        }
        self.problems = problems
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
