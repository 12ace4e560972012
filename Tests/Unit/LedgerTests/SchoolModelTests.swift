import Foundation
import Ledger
import SwiftProtobuf
import Testing
import Wire

struct SchoolModelTests {
    /// DREC_SCHOOLS says how many are tried.
    private static let seeds =
        1...(ProcessInfo.processInfo.environment["DREC_SCHOOLS"].flatMap { UInt64($0) } ?? 12)

    /// What sales cost: as ever, with other fees, and where hardly anything may be burnt.
    private static let policies = [
        ProtoRoutePolicy.initial,
        .with {
            ($0.auditors, $0.operators, $0.treasury) = (1, 1, Inhabited.aggregator)
            ($0.buyerFeePpm, $0.sellerFeePpm, $0.burnPpm) = (12_345, 1, 333_333)
        },
        .with {
            $0 = .initial
            $0.floor = 500_000_000 * School.unit - 1_500_000
        },
    ]

    @Test("Random months are issued, frozen, sold and spent as in a second writing of rules 6")
    func random() throws {
        let networks = try Self.policies.map { policy in
            var network = try School.network(policy, rules: 6)
            network.isAudited = false
            return network
        }
        var units: Set<Bool> = []
        for seed in Self.seeds {
            let choice = Int(seed % UInt64(networks.count))
            var run = SchoolRun(networks[choice], Self.policies[choice], seed: seed)
            run.ledger.isAudited = seed <= 6
            for step in 0..<100 { try run.take(step) }
            try run.ledger.seal()
            try run.compare()
            for sale in run.ledger.history.flatMap(\.receipt.events).map(\.sold)
            where sale.gross > 0 {
                units.insert(sale.range.last - sale.range.first >= 999)
            }
        }
        #expect(units == [true, false], "certificates and D-RECs are sold")
    }
}
