import Ledger
import SampleNetworks
import Wire

extension RefusalExamples {
    static let operations: [RefusalCode: Example] = [
        .groupInvalid: { try $0.apply([Party.developer.step(profile(), refersBack: 1)]) },
        .roundInvalid: { ledger in
            ledger = try Inhabited.network(rules: 11)
            try ledger.apply([Party.developer.step(profile())], round: SampleNetwork.round(1))
        },
        .roundUsed: { ledger in
            ledger = try Inhabited.network(rules: 11)
            for _ in 1...2 {
                try ledger.apply([Party.developer.endRound], round: SampleNetwork.round(0))
            }
        },
        .conditionOutdated: { ledger in
            ledger = try Inhabited.network(rules: 11)
            let page = try ledger.perform(SampleNetwork.commit(.page), by: .developer)
            try ledger.apply(
                [Party.developer.step(profile())],
                conditions: [SampleNetwork.unchanged(.thread, page, since: page)])
        },
    ]
}
