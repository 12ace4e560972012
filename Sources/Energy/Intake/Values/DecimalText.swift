import Localization

/// A decimal number as people and programs write it in a file, kept digit by digit so that nothing
/// is rounded unless the caller asks.
///
/// `12.50`, `12,50`, `1 234.5`, `1.234,5`, `1.2e3`, `+3`. Where the text has two readings (`1,234`)
/// the column decides; see ``DecimalMark``.
struct DecimalText {
    let isNegative: Bool
    /// In ASCII, without marks.
    let digits: [UInt8]
    /// The number of digits before the point, which an exponent can move beyond either end.
    let point: Int

    /// Decimal places as written, trailing zeros included.
    var writtenPlaces: Int { max(0, digits.count - point) }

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
        digits = parts.count == 2 ? Array(parts[0]) + parts[1] : Array(parts[0])
        point = parts[0].count + exponent
        guard !digits.isEmpty else { throw notANumber }
    }

    /// The magnitude in units of 10^−places, finer digits cut off; nil when it does not fit.
    func truncated(places: Int) -> UInt128? {
        var value: UInt128 = 0
        for index in 0..<max(0, point + places) {
            let (shifted, overflow) = value.multipliedReportingOverflow(by: 10)
            let (sum, carry) = shifted.addingReportingOverflow(UInt128(digit(at: index)))
            guard !overflow, !carry else { return nil }
            value = sum
        }
        return value
    }

    /// The magnitude in units of 10^−places, halves upwards; nil when it does not fit.
    func rounded(places: Int) -> UInt128? {
        guard let value = truncated(places: places), value < .max else { return nil }
        return digit(at: point + places) >= 5 ? value + 1 : value
    }

    /// Whether the number is a whole multiple of 10^−places.
    func isExact(places: Int) -> Bool {
        digits.dropFirst(max(0, point + places)).allSatisfy { $0 == UInt8(ascii: "0") }
    }

    static func isDigit(_ byte: UInt8) -> Bool {
        (UInt8(ascii: "0")...UInt8(ascii: "9")).contains(byte)
    }

    private func digit(at index: Int) -> UInt8 {
        index >= 0 && index < digits.count ? digits[index] - UInt8(ascii: "0") : 0
    }
}
