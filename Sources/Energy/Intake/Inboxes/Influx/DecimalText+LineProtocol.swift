extension DecimalText {
    /// A number of the line protocol: `12i`, `12u`, `-3.5` or `1.2e+07`.
    init?(lineProtocol text: ArraySlice<UInt8>) {
        let isInteger: Bool = text.last == UInt8(ascii: "i") || text.last == UInt8(ascii: "u")
        isNegative = text.first == UInt8(ascii: "-")
        if isNegative, text.last == UInt8(ascii: "u") { return nil }
        var rest: ArraySlice<UInt8> = text.dropFirst(isNegative ? 1 : 0).dropLast(isInteger ? 1 : 0)
        let whole: ArraySlice<UInt8> = rest.prefix(while: Self.isDigit)
        var written: [UInt8] = Array(whole)
        rest = rest.dropFirst(whole.count)
        if !isInteger, rest.first == UInt8(ascii: ".") {
            written += rest.dropFirst().prefix(while: Self.isDigit)
            rest = rest.dropFirst(1 + written.count - whole.count)
        }
        var exponent: Int16? = 0
        if let mark = rest.popFirst() {
            guard !isInteger, mark | 0x20 == UInt8(ascii: "e") else { return nil }
            exponent = Int16(String(decoding: rest, as: UTF8.self))
        }
        guard let exponent, !written.isEmpty else { return nil }
        digits = written
        // Zero never overflows, so a large exponent would only cost time.
        point = written.allSatisfy { $0 == UInt8(ascii: "0") } ? 0 : whole.count + Int(exponent)
    }
}
