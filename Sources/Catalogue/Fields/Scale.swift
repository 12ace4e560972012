import Primitives

/// How people read a number that programs get in small units: 1 500 000 ppm are 150 %.
package struct Scale: Sendable {
    /// Digits behind the point.
    let decimals: Int
    let unit: String
    /// Larger units, the largest first, for what is a multiple of one.
    var multiples: [(size: UInt64, unit: String)] = []

    package static let hundredthDegrees = Scale(decimals: 2, unit: "°")
    package static let partsPerMillion = Scale(decimals: 4, unit: "\u{A0}%")
    package static let partsPerBillion = Scale(decimals: 7, unit: "\u{A0}%")
    package static let millionths = Scale(decimals: 6, unit: "")
    static let deviations = Scale(decimals: 6, unit: " standard deviations")
    static let milliseconds = Scale(decimals: 3, unit: "\u{A0}s")
    static let seconds = Scale(
        decimals: 0, unit: "\u{A0}s", multiples: [(86_400, "day"), (3_600, "hour")])

    /// Exact, without zeros at its end.
    package func text(_ magnitude: UInt64, isNegative: Bool = false) -> String {
        let sign = isNegative ? "−" : ""
        for (size, unit) in multiples where magnitude > 0 && magnitude.isMultiple(of: size) {
            return "\(sign)\(magnitude / size) \(unit)\(magnitude == size ? "" : "s")"
        }
        return sign + magnitude.decimal(places: decimals) + unit
    }
}
