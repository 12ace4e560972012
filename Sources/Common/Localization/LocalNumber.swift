import Foundation
import Primitives

/// Reads a number that a user typed, and writes one for a form to read back.
///
/// A number with one possible meaning is accepted in every language: `1,234.5`, `1.234,5`, `0,25`.
/// `1,234` has two meanings a factor of 1,000 apart, and users often read pages in a language that
/// is not their own. So it is accepted only where the page's language writes numbers that way.
package enum LocalNumber {
    /// The reason why a text was not accepted.
    package enum Problem: Error, Hashable, Sendable {
        case missing
        case notANumber
        case ambiguous(thousands: String, fraction: String)
        case negative
        case tooFine(places: Int)
        case tooLarge
    }

    /// A number that is not negative, exactly, in units of 10^−places.
    package static func parse(
        _ text: String, places: Int = 0, in language: Language = .current
    ) throws(Problem) -> UInt64 {
        let parts = try canonical(text, isWhole: places == 0, in: language).split(separator: ".")
        guard parts[0].first != "-" else { throw .negative }
        let fraction = parts.dropFirst().joined() + String(repeating: "0", count: places)
        guard fraction.dropFirst(places).allSatisfy({ $0 == "0" }) else {
            throw .tooFine(places: places)
        }
        guard let value = UInt64(parts[0] + fraction.prefix(places)) else { throw .tooLarge }
        return value
    }

    /// The same number as programs write it: `-1234.5`.
    ///
    /// - Parameter isWhole: whether the field takes only whole numbers.
    package static func canonical(
        _ text: String, isWhole: Bool = false, in language: Language = .current
    ) throws(Problem) -> String {
        var rest = text.trimmingCharacters(in: .whitespacesAndNewlines)[...]
        guard let first = rest.first else { throw .missing }
        let sign = "-−".contains(first) ? "-" : ""
        if "+-−".contains(first) { rest.removeFirst() }
        func isDigit(_ character: Character) -> Bool { character.isASCII && character.isNumber }
        var marks = rest.filter { !isDigit($0) }.map { $0.isWhitespace ? " " : $0 }
        var groups = rest.split(omittingEmptySubsequences: false) { !isDigit($0) }
        guard groups.last?.isEmpty == false, marks.allSatisfy(".,'’ ".contains) else {
            throw .notANumber
        }
        var hasFraction = marks.last.map { ".,".contains($0) && !marks.dropLast().contains($0) }
        if hasFraction == true, marks.count == 1, areThousands(groups) {
            hasFraction = !isWhole
            let usual = isWhole ? language.groupMark : String(language.decimalMark)
            guard String(marks) == usual, !language.marksVary else {
                throw .ambiguous(
                    thousands: sign + groups.joined(),
                    fraction: sign + groups.joined(separator: "."))
            }
        }
        var fraction = ""
        if hasFraction == true {
            fraction = "." + groups.removeLast()
            marks.removeLast()
        }
        guard marks.isEmpty || Set(marks).count == 1 && areThousands(groups) else {
            throw .notANumber
        }
        return sign + (groups == [""] ? "0" : groups.joined()) + fraction
    }

    /// A value for a form's field or a URL, which reads the same in every language.
    package static func text(
        _ value: UInt64, places: Int, in language: Language = .current
    ) -> String {
        text(decimal: value.decimal(places: places), in: language)
    }

    /// The same for digits such as `-1.286`.
    package static func text(decimal: String, in language: Language = .current) -> String {
        let groups = decimal.drop { $0 == "-" }.split(separator: ".")
        let padding = groups.count == 2 && areThousands(groups) ? "0" : ""
        return String(decimal.map { $0 == "." ? language.decimalMark : $0 }) + padding
    }

    /// Groups of three digits, or of two before the last as in India: `12,34,567`.
    private static func areThousands(_ groups: [Substring]) -> Bool {
        let middle = Set(groups.dropFirst().dropLast().map(\.count))
        return (1...3).contains(groups[0].count) && groups[0].first != "0"
            && groups.last?.count == 3 && (middle.isSubset(of: [3]) || middle == [2])
    }
}

extension LocalNumber.Problem {
    /// The message beside the field.
    package var phrase: Phrase {
        switch self {
        case .missing: Phrase("Enter a number.")
        case .notANumber:
            Phrase(
                "This is not a number. Enter digits only, such as {example}.", ["example": "1250"])
        case .ambiguous(let thousands, let fraction):
            Phrase(
                "This can be read in two ways. Enter {thousands} or {fraction}.",
                ["thousands": thousands, "fraction": PhraseValue.number(Self.clarified(fraction))])
        case .negative: Phrase("Enter a number that is not negative.")
        case .tooFine(0): Phrase("Enter a whole number.")
        case .tooFine(let places):
            Phrase(
                "Enter at most {count} decimal place.",
                plural: "Enter at most {count} decimal places.", count: places)
        case .tooLarge: Phrase("This number is too large.")
        }
    }

    /// `1.500` becomes `1.5`, `1.000` becomes `1`, and `1.234` becomes `1.2340`.
    private static func clarified(_ fraction: String) -> String {
        let short = fraction.reversed().drop { $0 == "0" }.drop { $0 == "." }.reversed()
        return LocalNumber.text(decimal: String(short), in: .plain)
    }
}
