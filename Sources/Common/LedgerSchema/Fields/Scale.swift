import Localization
import Primitives

/// How people read a number that programs get in small units: 1 500 000 ppm are 150 %.
package struct Scale: Sendable {
    /// Digits behind the point.
    let decimals: Int
    /// Adds the unit to a number.
    let unit: @Sendable (PhraseValue) -> Phrase
    /// Larger units, the largest first, for their exact multiples.
    var multiples: [(size: UInt64, unit: @Sendable (UInt64) -> Phrase)] = []

    package static let hundredthDegrees = Scale(decimals: 2, unit: symbol("°"))
    package static let partsPerMillion = Scale(decimals: 4, unit: symbol("\u{A0}%"))
    package static let partsPerBillion = Scale(decimals: 7, unit: symbol("\u{A0}%"))
    package static let millionths = Scale(decimals: 6, unit: symbol(""))
    static let deviations = Scale(decimals: 6) {
        Phrase("{number} standard deviations", ["number": $0])
    }
    static let milliseconds = Scale(decimals: 3, unit: symbol("\u{A0}s"))
    static let wattHours = Scale(decimals: 3, unit: symbol("\u{A0}kWh"))
    static let watts = Scale(decimals: 3, unit: symbol("\u{A0}kW"))
    /// Seconds since 1970.
    static let time = Scale(
        decimals: 0, unit: symbol(""),
        multiples: [(1, { Phrase(value: Timestamp($0).phraseValue) })])
    static let seconds = Scale(
        decimals: 0, unit: symbol("\u{A0}s"),
        multiples: [
            (86_400, { Phrase("{count} day", plural: "{count} days", count: $0) }),
            (3_600, { Phrase("{count} hour", plural: "{count} hours", count: $0) }),
        ])

    private static func symbol(_ symbol: String) -> @Sendable (PhraseValue) -> Phrase {
        { Phrase(verbatim: $0.text(in: .current) + symbol) }
    }

    /// The exact value in the current language, without trailing zeros.
    package func text(_ magnitude: UInt64, isNegative: Bool = false) -> String {
        let sign = isNegative ? "−" : ""
        for (size, unit) in multiples where magnitude > 0 && magnitude.isMultiple(of: size) {
            return sign + unit(magnitude / size).localized
        }
        return unit(.number(sign + magnitude.decimal(places: decimals))).localized
    }
}
