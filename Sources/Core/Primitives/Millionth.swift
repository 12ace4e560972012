extension UInt64 {
    /// A millionth of the number with the decimals that it has: 173 400 000 µEDM are 173.4 EDM.
    package var millionth: String {
        decimal(places: 6)
    }

    /// Reads what ``millionth`` writes; nil for anything else, or where it does not fit.
    package init?(millionth text: some StringProtocol) {
        let parts = text.split(separator: ".", maxSplits: 1, omittingEmptySubsequences: false)
        guard let whole = UInt64(decimal: parts[0]) else { return nil }
        let decimals = parts.count > 1 ? String(parts[1]) : "0"
        guard (1...6).contains(decimals.utf8.count),
            decimals.utf8.allSatisfy({ (48...57).contains($0) }),
            let rest = UInt64(decimals + String(repeating: "0", count: 6 - decimals.utf8.count))
        else { return nil }
        let (product, overflow) = whole.multipliedReportingOverflow(by: 1_000_000)
        let (sum, carry) = product.addingReportingOverflow(rest)
        guard !overflow, !carry else { return nil }
        self = sum
    }
}
