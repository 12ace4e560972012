import Ledger
import SampleNetworks
import Wire

extension RecordedHistory {
    /// Two reviewers recall one of the buyer's D-RECs, and the developer replaces it.
    mutating func recall() throws {
        let recalled = SampleNetwork.range(20, 20)
        let document = try apply(
            SampleNetwork.commit(.case, to: [Self.developer]), as: 6, by: "second auditor")
        let recall = try apply(
            SampleNetwork.openRecall([recalled], of: Self.developer, case: document), as: 6,
            by: "second auditor")
        try apply(SampleNetwork.recall(.confirm, recall), as: 7, by: "metering")
        try apply(
            SampleNetwork.replace(
                recalled, of: Self.buyer, with: SampleNetwork.range(56, 56), in: recall),
            as: Self.developer, by: "developer's heir")
    }
}
