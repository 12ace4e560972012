/// A number of the line protocol: `12i`, `12u`, `-3.5` or `1.2e+07`.
struct WrittenNumber {
    let isNegative: Bool
    /// The values 0 to 9, without leading zeros.
    private(set) var digits: [UInt8] = []
    /// The power of ten of the last digit.
    private(set) var exponent: Int = 0

    init?(_ text: ArraySlice<UInt8>) {
        let isInteger: Bool = text.last == UInt8(ascii: "i") || text.last == UInt8(ascii: "u")
        isNegative = text.first == UInt8(ascii: "-")
        if isNegative, text.last == UInt8(ascii: "u") { return nil }
        var rest: ArraySlice<UInt8> = text.dropFirst(isNegative ? 1 : 0).dropLast(isInteger ? 1 : 0)
        var (hasDigit, hasPoint): (Bool, Bool) = (false, false)
        while let byte: UInt8 = rest.popFirst() {
            let digit: UInt8 = byte &- UInt8(ascii: "0")
            if digit < 10 {
                hasDigit = true
                if digit > 0 || !digits.isEmpty { digits.append(digit) }
                if hasPoint { exponent -= 1 }
            } else if byte == UInt8(ascii: "."), !hasPoint, !isInteger {
                hasPoint = true
            } else {
                guard !isInteger, byte == UInt8(ascii: "e") || byte == UInt8(ascii: "E"),
                    let power: Int16 = Int16(String(decoding: rest, as: UTF8.self))
                else { return nil }
                exponent += Int(power)
                break
            }
        }
        guard hasDigit else { return nil }
    }
}
