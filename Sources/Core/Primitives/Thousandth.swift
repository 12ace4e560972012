extension UInt64 {
    /// The number with its last digits behind a point, exact and without zeros at its end.
    package func decimal(places: Int) -> String {
        let digits = String(self)
        let padded = String(repeating: "0", count: Swift.max(0, places + 1 - digits.count)) + digits
        var fraction = padded.suffix(places)
        while fraction.last == "0" { fraction.removeLast() }
        return padded.dropLast(places) + (fraction.isEmpty ? "" : "." + fraction)
    }

    /// A thousandth of the number with the decimals that it has: 5120400 Wh are 5120.4 kWh.
    package var thousandth: String {
        decimal(places: 3)
    }
}
