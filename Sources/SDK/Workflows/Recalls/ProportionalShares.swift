/// Divides a short stock among holders, in proportion to their recalled D-RECs.
///
/// Earlier replacements count, so that a repeated or interrupted command changes no share.
package enum ProportionalShares {
    /// A holder's kWh.
    package struct Claim {
        let replaced: UInt64
        let owed: UInt64

        var recalled: UInt128 { UInt128(replaced + owed) }

        package init(replaced: UInt64, owed: UInt64) {
            self.replaced = replaced
            self.owed = owed
        }
    }

    /// The kWh for each claim. They add up to the stock, or to all that is owed.
    package static func divide(_ stock: UInt64, among claims: [Claim]) -> [UInt64] {
        guard stock < claims.reduce(0, { $0 + $1.owed }) else { return claims.map(\.owed) }
        // A holder who already has more than its share gets nothing, which lowers the others'.
        var open: [Int] = claims.indices.filter { claims[$0].owed > 0 }
        var shares: [UInt64] = claims.map { _ in 0 }
        var remainders: [Int: UInt128] = [:]
        while remainders.count != open.count {
            let total: UInt128 = open.reduce(0) { $0 + claims[$1].recalled }
            let all: UInt128 = open.reduce(UInt128(stock)) { $0 + UInt128(claims[$1].replaced) }
            let count: Int = open.count
            open.removeAll { claims[$0].recalled * all / total < claims[$0].replaced }
            for index in open where open.count == count {
                shares[index] =
                    UInt64(claims[index].recalled * all / total) - claims[index].replaced
                remainders[index] = claims[index].recalled * all % total
            }
        }
        let largestFirst: [Int] = remainders.sorted { ($1.value, $0.key) < ($0.value, $1.key) }.map(
            \.key)
        for index in largestFirst.prefix(Int(stock - shares.reduce(0, +))) { shares[index] += 1 }
        return shares
    }
}
