import Ledger
import SampleNetworks
import Wire

extension RefusalExamples {
    /// The refusals of L45.
    static let restatements: [RefusalCode: Example] = [
        .claimInvalid: redeemed { [SampleNetwork.recordClaim("a", binding: [$0 - 1])] },
        .claimReplaced: redeemed { _ in
            ["b", "c"].map { SampleNetwork.recordClaim($0, replacing: ["a"]) }
        },
        .redemptionBound: redeemed { entry in
            ["a", "b"].map { SampleNetwork.recordClaim($0, binding: [entry]) }
        },
    ]

    /// Performs actions under rules 9, which are made for the entry of a redemption.
    private static func redeemed(_ actions: @escaping @Sendable (UInt64) -> [Action]) -> Example {
        { ledger in
            ledger = try Inhabited.network(rules: 9)
            try ledger.submit([SampleNetwork.history(1, "2021-03-01", 5_000)])
            let entry = try ledger.perform(
                SampleNetwork.redeem([SampleNetwork.range(1, 1)]), by: .developer)
            for action in actions(entry) { try ledger.perform(action, by: .developer) }
        }
    }
}
