import Ledger
import SampleNetworks
import SwiftProtobuf
import Wire

extension RecordedHistory {
    /// A reason for the change of the authorities that is still open, and an owner's statements.
    mutating func commentOnProposal() throws {
        try useRules(10)
        var comment = ProtoCommentOnProposal()
        comment.proposal = 27
        comment.reason = "A second site"
        try apply(.commentOnProposal(comment), as: Self.initiative, by: "initiative")
        try apply(
            SampleNetwork.declaration(tradeAccount: "T-1"), as: Self.initiative, by: "initiative")
        try apply(.waiveAllowance(.init()), as: Self.initiative, by: "initiative")
    }
}
