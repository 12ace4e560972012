package import Primitives
package import Wire

extension ProtoRoutePolicy {
    /// What holds until the initiative sets another one.
    package static let initial: ProtoRoutePolicy = {
        var policy = ProtoRoutePolicy()
        policy.auditors = 1
        policy.operators = 1
        policy.buyerFeePpm = 20_000
        policy.sellerFeePpm = 20_000
        policy.burnPpm = 500_000
        policy.floor = 100_000_000 * LedgerLimits.microPerUnit
        policy.treasury = AccountID.initiative.rawValue
        return policy
    }()

    /// What a sale costs, in µEDM: each fee is rounded up, and what is burnt of both, too.
    package func settlement(of gross: UInt64, supply: UInt64) -> Settlement {
        func share(_ amount: UInt128, _ ppm: UInt64) -> UInt64 {
            UInt64((amount * UInt128(ppm) + 999_999) / 1_000_000)
        }
        let buyerFee = share(UInt128(gross), buyerFeePpm)
        let sellerFee = min(gross, share(UInt128(gross), sellerFeePpm))
        let both = UInt128(buyerFee) + UInt128(sellerFee)
        let burnt = min(share(both, burnPpm), supply - min(supply, floor))
        return Settlement(
            gross: gross, buyerFee: buyerFee, sellerFee: sellerFee, burnt: burnt,
            treasury: UInt64(both - UInt128(burnt)))
    }
}

/// What becomes of a purchase's money, in µEDM.
package struct Settlement: Equatable, Sendable {
    package let gross: UInt64
    package let buyerFee: UInt64
    package let sellerFee: UInt64
    package let burnt: UInt64
    package let treasury: UInt64
}

extension StateReader {
    /// The policy in force at a moment.
    package func routePolicy(at time: Timestamp) throws -> ProtoRoutePolicy {
        let leaf = try last(
            atOrBefore: .routePolicy(effective: time.rawValue),
            downTo: .routePolicy(effective: 0))
        return try leaf.map { try decode(ProtoRoutePolicy.self, $0.value, $0.key) } ?? .initial
    }

    /// A programme as it is at a moment.
    package func programme(_ number: UInt64, at time: Timestamp) throws -> ProtoProgramme? {
        let leaf = try last(
            atOrBefore: .programme(number, effective: time.rawValue),
            downTo: .programme(number, effective: 0))
        return try leaf.map { try decode(ProtoProgramme.self, $0.value, $0.key) }
    }
}
