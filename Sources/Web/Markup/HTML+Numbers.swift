import Localization

/// Numbers in the current language.
package enum Digits {
    package static func grouped(_ number: UInt64) -> String { Language.current.number(number) }

    /// - Parameter text: digits with a decimal point, such as `12000.5`.
    package static func grouped(decimal text: String) -> String {
        Language.current.number(decimal: text)
    }

    /// `1 device`, `3 devices`.
    package static func count(_ number: UInt64, _ one: String, _ many: String) -> String {
        "\(grouped(number)) \(number == 1 ? one : many)"
    }
}

extension HTML.StringInterpolation {
    /// Digits in groups of three.
    package mutating func appendInterpolation(grouped number: UInt64) {
        appendInterpolation(Digits.grouped(number))
    }

    package mutating func appendInterpolation(decimal text: String) {
        appendInterpolation(Digits.grouped(decimal: text))
    }

    /// `1 device`, `3 devices`.
    package mutating func appendInterpolation(
        count number: UInt64, _ one: String, _ many: String
    ) {
        appendInterpolation(Digits.count(number, one, many))
    }
}
