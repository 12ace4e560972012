import Ledger
import SampleNetworks
import SwiftProtobuf
import Wire

extension RecordedHistory {
    mutating func useRules(_ rules: UInt64) throws {
        var parameters = Self.parameters
        parameters.rules = rules
        try apply(
            .cancelPending(.with { $0.effective = scheduled }), as: Self.initiative,
            by: "initiative")
        for effective in [0, scheduled] {
            try apply(
                .setParameters(.with { ($0.parameters, $0.effective) = (parameters, effective) }),
                as: Self.initiative, by: "initiative")
            parameters.scalerPpm += 1
        }
    }

    /// The actions of rules 9.
    mutating func useRules9() throws {
        try useRules(9)
        try apply(
            .setRate(.with { ($0.currency, $0.micro) = ("USD", 850_000) }), as: Self.initiative,
            by: "initiative")
    }
}
