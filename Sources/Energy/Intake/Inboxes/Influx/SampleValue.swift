/// A logger's number to nine decimal places. Finer digits are noise from binary fractions.
package struct SampleValue: Hashable, Comparable, Sendable, LosslessStringConvertible {
    package static let zero: SampleValue = .init(whole: 0)
    static let one: Int128 = 1_000_000_000
    /// Numbers are below 10¹⁸, so that a difference times any scale fits 128 bits.
    private static let limit: Int128 = one * one * one

    let billionths: Int128

    package init(whole: UInt64) { billionths = Int128(whole) * Self.one }

    /// Nil unless the text is a decimal number of a magnitude below 10¹⁸.
    package init?(_ text: String) {
        guard let number = DecimalText(lineProtocol: Array(text.utf8)[...]) else { return nil }
        self.init(number)
    }

    init?(_ number: DecimalText) {
        guard let value = number.rounded(places: 9), value < Self.limit else { return nil }
        billionths = number.isNegative ? -Int128(value) : Int128(value)
    }

    package var description: String {
        let (whole, rest): (Int128, Int128) = abs(billionths).quotientAndRemainder(
            dividingBy: Self.one)
        var fraction: Substring = String(rest + Self.one).dropFirst()
        while fraction.last == "0" { fraction.removeLast() }
        return (billionths < 0 ? "-" : "") + String(whole) + (rest == 0 ? "" : "." + fraction)
    }

    package static func < (left: SampleValue, right: SampleValue) -> Bool {
        left.billionths < right.billionths
    }
}
