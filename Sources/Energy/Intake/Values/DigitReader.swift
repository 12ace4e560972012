/// Reads fixed-width numbers and marks off the front of an ASCII text.
struct DigitReader {
    // Bytes and a position, since slices of a string took a third of the time of reading a file.
    private let bytes: [UInt8]
    private var position: Int = 0

    init(_ text: some Sequence<UInt8>) { bytes = Array(text) }

    var isAtEnd: Bool { position == bytes.count }

    private var next: UInt8? { isAtEnd ? nil : bytes[position] }

    private var rest: ArraySlice<UInt8> { bytes[position...] }

    /// Exactly `width` digits; nil, and nothing read, otherwise.
    mutating func number(_ width: Int) -> Int? {
        guard width <= bytes.count - position else { return nil }
        var value: Int = 0
        for index in position..<position + width {
            guard DecimalText.isDigit(bytes[index]) else { return nil }
            value = value * 10 + Int(bytes[index] - UInt8(ascii: "0"))
        }
        position += width
        return value
    }

    mutating func skip(_ mark: Unicode.Scalar) -> Bool {
        guard let next, UInt32(next) == mark.value else { return false }
        position += 1
        return true
    }

    mutating func skipDigits() { position += rest.prefix(while: DecimalText.isDigit).count }

    /// Blanks and the narrow ones that some programs set before AM and PM.
    mutating func skipBlanks() {
        while let byte = next, byte == 0x20 || byte == 0x09 || byte >= 0x80 {
            position += 1
        }
    }

    /// An upper-case word, in any case.
    mutating func skipWord(_ word: String) -> Bool {
        guard rest.starts(with: word.utf8, by: { $0 == $1 || $0 == $1 | 0x20 }) else {
            return false
        }
        position += word.utf8.count
        return true
    }

    /// Whether `PM` or `AM` comes, also as `p.m.`.
    mutating func half() -> Bool? {
        if skipWord("PM") || skipWord("P.M.") { return true }
        return skipWord("AM") || skipWord("A.M.") ? false : nil
    }

    /// `hh:mm`, `hh:mm:ss` or `hh:mm:ss.fff` in seconds, the fraction dropped; no leap seconds.
    mutating func timeOfDay() -> Int? {
        guard let hour = number(2), hour < 24, skip(":"), let minute = number(2), minute < 60
        else { return nil }
        guard skip(":") else { return hour * 3_600 + minute * 60 }
        guard let second = number(2), second < 60 else { return nil }
        if skip(".") {
            guard number(1) != nil else { return nil }
            skipDigits()
        }
        return hour * 3_600 + minute * 60 + second
    }

    /// `Z`, `+h`, `+hh`, `+hhmm` or `+hh:mm`, in seconds east of UTC, at most 14 hours.
    mutating func zone() -> Int? {
        if skip("Z") || skip("z") { return 0 }
        let isWest = skip("-")
        guard isWest || skip("+"), let hour = number(2) ?? number(1) else { return nil }
        var seconds = hour * 3_600
        if let next, next == UInt8(ascii: ":") || DecimalText.isDigit(next) {
            _ = skip(":")
            guard let minute = number(2), minute < 60 else { return nil }
            seconds += minute * 60
        }
        guard seconds <= 14 * 3_600 else { return nil }
        return isWest ? -seconds : seconds
    }
}

extension String {
    /// With the digits of any script as `0` to `9`: keyboards and spreadsheets of some countries
    /// write `１２` or `١٢`, with marks of their own before a fraction.
    var withPlainDigits: String {
        guard utf8.contains(where: { $0 >= 0x80 }) else { return self }
        var plain = String.UnicodeScalarView()
        for scalar in unicodeScalars {
            switch (scalar.value, scalar.properties.numericType) {
            case (0x80..., .decimal?):
                let digit = UInt32(scalar.properties.numericValue ?? 0)
                plain.append(Unicode.Scalar(UInt8(ascii: "0") + UInt8(digit)))
            case (0x066B, _), (0xFF0E, _): plain.append(".")
            case (0x066C, _), (0xFF0C, _): plain.append(",")
            case (0x2212, _), (0xFF0D, _): plain.append("-")
            default: plain.append(scalar)
            }
        }
        return String(plain)
    }
}
