import Ledger
import SampleNetworks
import SwiftProtobuf
import Wire

extension RecordedHistory {
    /// Binds the buyer's redemption to a claim, and restates that. It needs rules 9.
    mutating func restateClaim() throws {
        try apply(SampleNetwork.recordClaim("first", binding: [18]), as: Self.buyer, by: "buyer")
        try apply(
            SampleNetwork.recordClaim("second", replacing: ["first"]), as: Self.buyer, by: "buyer")
    }
}
