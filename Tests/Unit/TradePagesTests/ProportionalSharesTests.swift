import Testing
import Workflows

@Suite("Shares of a short stock")
struct ProportionalSharesTests {
    @Test(
        "Each share is proportional within 1 kWh, also after one holder took its own",
        arguments: [[6_000, 4_000], [1, 1, 1], [7, 1_000, 13, 2]] as [[UInt64]])
    func proportional(owed: [UInt64]) {
        let total = owed.reduce(0, +)
        for stock in [0, 1, total / 3, total / 2, total - 1, total] {
            var claims = owed.map { ProportionalShares.Claim(replaced: 0, owed: $0) }
            let shares = ProportionalShares.divide(stock, among: claims)
            #expect(shares.reduce(0, +) == stock)
            for (share, own) in zip(shares, owed) {
                #expect(abs(Double(share) - Double(stock * own) / Double(total)) <= 1)
            }
            claims[0] = .init(replaced: shares[0], owed: owed[0] - shares[0])
            #expect(
                ProportionalShares.divide(stock - shares[0], among: claims) == [0]
                    + shares.dropFirst())
        }
    }
}
