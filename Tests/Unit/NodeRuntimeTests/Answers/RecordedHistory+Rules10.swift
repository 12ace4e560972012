import Ledger
import SampleNetworks
import SwiftProtobuf
import Wire

extension RecordedHistory {
    /// A reason for the change of the authorities that is still open, and statements for I-RECs.
    mutating func commentOnProposal() throws {
        try useRules(10)
        var comment = ProtoCommentOnProposal()
        comment.proposal = 27
        comment.reason = "A second site"
        try apply(.commentOnProposal(comment), as: Self.initiative, by: "initiative")
        try apply(
            SampleNetwork.declaration(tradeAccount: "T-1"), as: Self.initiative, by: "initiative")
        try apply(
            SampleNetwork.report(.apply, of: SampleNetwork.range(1, 1_000), to: []),
            as: Self.initiative, by: "initiative")
        try apply(.waiveAllowance(.init()), as: Self.initiative, by: "initiative")
        try apply(.changeSponsor(.with { $0.client = Self.buyer }), as: 4, by: "aggregator")
    }
}
