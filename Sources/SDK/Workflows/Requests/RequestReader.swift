package import LedgerSchema
import Localization
import Primitives
import Wire

/// The text of each field, as a form or an API client sent it; nil for an empty field.
package typealias RequestText = (RequestField) -> String?

/// Parses the fields of a request, and collects all problems so that they are reported together.
struct RequestReader {
    let text: RequestText
    var invalid = InvalidRequest()

    init(_ text: @escaping RequestText) { self.text = text }

    mutating func optional<Value>(
        _ field: RequestField, _ problem: Phrase, _ parse: (String) -> Value?
    ) -> Value? {
        text(field) == nil ? nil : required(field, problem, parse)
    }

    mutating func required<Value>(
        _ field: RequestField, _ problem: Phrase, _ parse: (String) -> Value?
    ) -> Value? {
        let value = text(field).flatMap(parse)
        if value == nil { invalid.problems[field] = problem }
        return value
    }

    mutating func wholeNumber(_ field: RequestField, allowsZero: Bool = false) -> UInt64? {
        do {
            let number = try LocalNumber.parse(text(field) ?? "")
            if number > 0 || allowsZero { return number }
            invalid.problems[field] = Phrase("Enter a number above 0.")
        } catch {
            invalid.problems[field] = error.phrase
        }
        return nil
    }

    mutating func country(_ field: RequestField) -> CountryCode? {
        required(field, Phrase("No country has this code or name.")) { Country.named($0)?.code }
    }

    mutating func day(_ field: RequestField) -> Timestamp? {
        required(field, Phrase("Enter a day, such as 2027-01-31.")) {
            Moment(argument: $0)?.timestamp
        }
    }

    mutating func origin() -> EnergyOrigin {
        var origin = EnergyOrigin()
        origin.vintage = optional(.vintage, Phrase("Enter a year, such as 2025.")) { UInt32($0) }
        if text(.country) != nil { origin.country = country(.country) }
        origin.offTaker = optional(.offTaker, Phrase("Choose one.")) { ProtoOffTaker(word: $0) }
        origin.kind = optional(.deviceKind, Phrase("Choose one.")) { ProtoDeviceKind(word: $0) }
        origin.minGrade = optional(.minGrade, Phrase("Choose one.")) { ProtoGrade(typed: $0) }
        return origin
    }
}
