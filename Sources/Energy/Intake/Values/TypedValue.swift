package import Localization

/// Reads a single value from a form or a small table, by the same rules as a file of readings.
package enum TypedValue {
    /// Why a text is not the value that is wanted.
    package enum Problem: Error, Hashable, Sendable {
        case notANumber
        /// `1,000` is a thousand in one country and one in another.
        case ambiguous
        case negative
        case tooFine(places: Int)
        case tooLarge
        case notTrueOrFalse
    }

    /// A number in units of 10^−places, exactly.
    ///
    /// `1.234` has a fraction, as forms and programs write it. Where only whole numbers are
    /// allowed, it is as ambiguous as `1,234`.
    package static func number(_ text: String, places: Int = 0) throws(Problem) -> UInt64 {
        guard let decimal = try? DecimalText(text.trimmed, places > 0 ? .plain : .open) else {
            throw (try? DecimalText(text.trimmed, .known(.point))) == nil ? .notANumber : .ambiguous
        }
        guard !decimal.isNegative else { throw .negative }
        guard decimal.isExact(places: places) else { throw .tooFine(places: places) }
        guard let value = decimal.truncated(places: places).flatMap({ UInt64(exactly: $0) }) else {
            throw .tooLarge
        }
        return value
    }

    /// Spreadsheets write truth values in capitals and in their user's language. Blank is false.
    package static func flag(_ text: String) throws(Problem) -> Bool {
        switch text.trimmed.lowercased() {
        case "true", "yes", "y", "1", "wahr", "vrai", "verdadero", "verdadeiro", "vero", "waar",
            "oui", "ja", "si", "sí", "sim":
            true
        case "false", "no", "n", "0", "", "falsch", "faux", "falso", "onwaar", "non", "nein", "nee",
            "não":
            false
        default: throw .notTrueOrFalse
        }
    }
}

extension TypedValue.Problem {
    /// The message about the text that has this problem.
    package func phrase(_ text: String) -> Phrase {
        switch self {
        case .notANumber: Phrase("“{text}” is not a number", ["text": text.cell])
        case .ambiguous:
            Phrase(
                """
                “{text}” can be thousands or have a fraction: write it without thousands \
                separators
                """,
                ["text": text.cell])
        case .negative: Phrase("“{text}” is negative", ["text": text.cell])
        case .tooFine(0): Phrase("“{text}” is not a whole number", ["text": text.cell])
        case .tooFine(let places):
            Phrase(
                "“{text}” has more than {count} decimal place",
                plural: "“{text}” has more than {count} decimal places", count: places,
                ["text": text.cell])
        case .tooLarge: Phrase("“{text}” is too large", ["text": text.cell])
        case .notTrueOrFalse: Phrase("“{text}” is neither true nor false", ["text": text.cell])
        }
    }
}
