import Ledger
import Primitives
import SampleNetworks
import SwiftProtobuf
import Wire

extension RecordedHistory {
    /// The actions of rules 8.
    mutating func sellAndOversee() throws {
        let owner = "developer's heir"
        var parameters = Self.parameters
        parameters.rules = 8
        try apply(
            .cancelPending(.with { $0.effective = scheduled }), as: Self.initiative,
            by: "initiative")
        for effective in [0, scheduled] {
            try apply(
                .setParameters(.with { ($0.parameters, $0.effective) = (parameters, effective) }),
                as: Self.initiative,
                by: "initiative")
            parameters.scalerPpm += 1
        }
        for step in [ProtoSaleStep.cancel, .deliver] {
            let request = try apply(
                SampleNetwork.commit(.request, to: [Self.developer]), as: Self.buyer, by: "buyer")
            let sale = try apply(
                SampleNetwork.openSale(
                    request, [SampleNetwork.range(49, 50)], to: Self.buyer, payBy: now + 30 * 86_400
                ),
                as: Self.developer, by: owner)
            try apply(SampleNetwork.settle(sale, .paid), as: Self.buyer, by: "buyer")
            try apply(SampleNetwork.settle(sale, step), as: Self.initiative, by: "initiative")
        }
        let papers = try apply(
            SampleNetwork.commit(.case, to: [Self.initiative]), as: Self.buyer, by: "buyer")
        try apply(
            SampleNetwork.review(papers, account: Self.buyer), as: Self.initiative, by: "initiative"
        )
        try apply(SampleNetwork.suspend(device: 3), as: Self.initiative, by: "initiative")
        try apply(
            SampleNetwork.replaceTakeoverKey(
                of: Self.buyer, with: "buyer's vault", allowsRecovery: true),
            as: Self.buyer, by: "buyer")
    }
}
