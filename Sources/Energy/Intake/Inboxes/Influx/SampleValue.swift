/// A logger's number to nine decimal places. Finer digits are noise from binary fractions.
package struct SampleValue: Hashable, Comparable, Sendable, LosslessStringConvertible {
    package static let zero: SampleValue = SampleValue(billionths: 0)
    static let one: Int128 = 1_000_000_000
    /// Numbers are below 10¹⁸, so that a difference times any scale fits 128 bits.
    private static let digitLimit: Int = 27

    let billionths: Int128

    private init(billionths: Int128) { self.billionths = billionths }

    package init(whole: UInt64) { billionths = Int128(whole) * Self.one }

    /// Nil unless the text is a decimal number of a magnitude below 10¹⁸.
    package init?(_ text: String) {
        guard let number: WrittenNumber = WrittenNumber(Array(text.utf8)[...]) else { return nil }
        self.init(number)
    }

    init?(_ number: WrittenNumber) {
        let digits: [UInt8] = number.digits
        let kept: Int = digits.isEmpty ? 0 : digits.count + number.exponent + 9
        guard kept <= Self.digitLimit else { return nil }
        var value: Int128 = 0
        for index in 0..<max(0, kept) {
            value = value * 10 + Int128(index < digits.count ? digits[index] : 0)
        }
        if digits.indices.contains(kept), digits[kept] >= 5 { value += 1 }
        guard value < Self.one * Self.one * Self.one else { return nil }
        billionths = number.isNegative ? -value : value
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
