import Localization

/// A decimal number as people and programs write it in a file, kept digit by digit so that nothing
/// is rounded unless the caller asks.
///
/// `12.50`, `12,50`, `1 234.5`, `1.234,5`, `1.2e3`, `+3`. Where the text has two readings (`1,234`)
/// the column decides; see ``DecimalMark``.
struct DecimalText: Equatable {
    let isNegative: Bool
    /// ASCII digits before the point.
    private let whole: [UInt8]
    /// ASCII digits after the point, without zeros at the end.
    private let fraction: [UInt8]
    /// Decimal places as written, trailing zeros included.
    let writtenPlaces: Int

    /// Most characters of a number.
    static let maximumLength = 64

    /// - Throws: ``ValueProblem`` when the text is no number, or can be two.
    init(_ text: String, _ rule: DecimalRule = .plain) throws(ValueProblem) {
        var bytes = Array(text.withPlainDigits.utf8)
        guard !bytes.isEmpty else { throw ValueProblem(Phrase("no value")) }
        var notANumber: ValueProblem { ValueProblem(TypedValue.Problem.notANumber.phrase(text)) }
        guard bytes.count <= DecimalText.maximumLength else {
            throw ValueProblem(
                Phrase(
                    "“{text}” is longer than {limit} characters",
                    ["text": text.cell, "limit": DecimalText.maximumLength]))
        }
        isNegative = bytes[0] == UInt8(ascii: "-")
        if isNegative || bytes[0] == UInt8(ascii: "+") { bytes.removeFirst() }
        var parts = bytes.split(separator: UInt8(ascii: "."), omittingEmptySubsequences: false)
        var exponent = 0
        // Nearly every number of nearly every file ends here.
        let isPlain =
            parts.count == 1
            || (parts.count == 2 && (rule == .plain || rule == .known(.point)))
        if !isPlain || !parts.allSatisfy({ $0.allSatisfy(DecimalText.isDigit) }) {
            guard let form = NumberForm(bytes) else {
                throw notANumber
            }
            guard let written = form.parts(rule) else {
                guard form.isOpen else { throw notANumber }
                let digits = text.filter { $0 != "," && $0 != "." }
                throw ValueProblem(
                    Phrase(
                        """
                        “{text}” can be {digits} or have a fraction: write it without thousands \
                        separators
                        """,
                        ["text": text.cell, "digits": digits]))
            }
            parts = written.map { $0[...] }
            exponent = form.exponent
        }
        var whole = Array(parts[0])
        var fraction = parts.count == 2 ? Array(parts[1]) : []
        guard !whole.isEmpty || !fraction.isEmpty else {
            throw notANumber
        }
        if exponent > 0 {
            fraction += Array(
                repeating: UInt8(ascii: "0"), count: max(0, exponent - fraction.count))
            whole += fraction.prefix(exponent)
            fraction.removeFirst(exponent)
        } else if exponent < 0 {
            whole.insert(
                contentsOf: Array(
                    repeating: UInt8(ascii: "0"), count: max(0, -exponent - whole.count)), at: 0)
            fraction = whole.suffix(-exponent) + fraction
            whole.removeLast(-exponent)
        }
        writtenPlaces = fraction.count
        while fraction.last == UInt8(ascii: "0") { fraction.removeLast() }
        (self.whole, self.fraction) = (whole, fraction)
    }

    /// The magnitude in units of 10^−places, finer digits cut off; nil when it does not fit.
    func truncated(places: Int) -> UInt128? {
        var value: UInt128 = 0
        let padding = max(0, places - fraction.count)
        for digits in [whole[...], fraction.prefix(places)] {
            for digit in digits {
                guard let next = DecimalText.next(value, digit - UInt8(ascii: "0")) else {
                    return nil
                }
                value = next
            }
        }
        for _ in 0..<padding {
            guard let next = DecimalText.next(value, 0) else { return nil }
            value = next
        }
        return value
    }

    /// The magnitude in units of 10^−places, halves upwards; nil when it does not fit.
    func rounded(places: Int) -> UInt128? {
        guard let value = truncated(places: places) else { return nil }
        let isUp = fraction.count > places && fraction[places] >= UInt8(ascii: "5")
        return isUp ? value + 1 : value
    }

    /// Whether the number is a whole multiple of 10^−places.
    func isExact(places: Int) -> Bool { fraction.count <= places }

    static func isDigit(_ byte: UInt8) -> Bool {
        (UInt8(ascii: "0")...UInt8(ascii: "9")).contains(byte)
    }

    private static func next(_ value: UInt128, _ digit: UInt8) -> UInt128? {
        let (shifted, overflow) = value.multipliedReportingOverflow(by: 10)
        let (sum, carry) = shifted.addingReportingOverflow(UInt128(digit))
        return overflow || carry ? nil : sum
    }
}
