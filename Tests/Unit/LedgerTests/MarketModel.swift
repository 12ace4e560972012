import Ledger
import Wire

/// Offers and money in a second writing of L28 and L29.
struct MarketModel {
    struct Offer {
        let seller: UInt64
        var range: ClosedRange<Int>
        /// In µEDM, as all money here.
        let price: UInt64
        let least: Int
        /// Of certificates, whose unit is a thousand D-RECs.
        let isWhole: Bool

        var size: Int { isWhole ? 1_000 : 1 }
        var units: Int { range.count / size }
    }

    let policy: ProtoRoutePolicy
    /// By the entries that made them.
    private(set) var offers: [UInt64: Offer] = [:]
    private(set) var balances: [UInt64: UInt64]
    let founded: UInt64
    private(set) var burnt: UInt64 = 0

    init(_ policy: ProtoRoutePolicy, _ balances: [UInt64: UInt64]) {
        self.policy = policy
        self.balances = balances
        founded = balances.values.reduce(0, +)
    }

    // MARK: Offers

    mutating func open(_ entry: UInt64, _ offer: Offer) { offers[entry] = offer }

    mutating func end(_ entry: UInt64) -> Offer? { offers.removeValue(forKey: entry) }

    /// The D-RECs that a purchase takes; nil where it takes none.
    mutating func buy(
        _ units: Int, of entry: UInt64, by buyer: UInt64, atMost: UInt64,
        _ energy: SchoolModel
    ) -> ClosedRange<Int>? {
        guard var offer = offers[entry], offer.seller != buyer, (1...offer.units).contains(units),
            units >= offer.least || units == offer.units
        else { return nil }
        let first = offer.range.lowerBound
        let next = first + units * offer.size
        guard energy.canBeSold(first...next - 1),
            pay(offer.price, UInt64(units), from: buyer, to: offer.seller, atMost)
        else { return nil }
        if next > offer.range.upperBound {
            offers[entry] = nil
        } else {
            offer.range = next...offer.range.upperBound
            offers[entry] = offer
        }
        return first...next - 1
    }

    // MARK: Money

    /// A part in millionths, rounded up, without products of 128 bits.
    private func share(_ amount: UInt64, _ ppm: UInt64) -> UInt64 {
        let rest = amount % 1_000_000 * ppm
        return amount / 1_000_000 * ppm + rest / 1_000_000 + (rest % 1_000_000 > 0 ? 1 : 0)
    }

    /// What a buyer pays in all.
    func cost(_ gross: UInt64) -> UInt64 { gross + share(gross, policy.buyerFeePpm) }

    private mutating func pay(
        _ price: UInt64, _ units: UInt64, from buyer: UInt64, to seller: UInt64, _ atMost: UInt64
    ) -> Bool {
        // More than exists is more than anybody has.
        guard price <= founded / units else { return false }
        let gross = price * units
        let (cost, sellerFee) = (cost(gross), min(gross, share(gross, policy.sellerFeePpm)))
        guard cost <= atMost, cost <= balances[buyer] ?? 0 else { return false }
        let fees = cost - gross + sellerFee
        let supply = founded - burnt
        let spare = supply > policy.floor ? supply - policy.floor : 0
        let fire = min(spare, share(fees, policy.burnPpm))
        balances[buyer, default: 0] -= cost
        balances[seller, default: 0] += gross - sellerFee
        balances[policy.treasury, default: 0] += fees - fire
        burnt += fire
        return true
    }

    mutating func send(_ micro: UInt64, from one: UInt64, to other: UInt64) -> Bool {
        guard one != other, micro > 0, micro <= balances[one] ?? 0 else { return false }
        balances[one, default: 0] -= micro
        balances[other, default: 0] += micro
        return true
    }
}
