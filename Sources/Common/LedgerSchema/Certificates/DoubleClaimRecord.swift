import Ledger
package import Primitives
import Wire

/// Two ranges of D-RECs that rules before 7 allowed to claim the same energy or the same number.
package struct DoubleClaimRecord: Hashable, Sendable {
    /// The raw values are published in JSON and CSV.
    package enum Cause: String, CaseIterable, Sendable {
        /// A registry's certificate still stands for energy that was withdrawn and issued again.
        case withdrawnSerial
        /// Two devices have readings of one meter for the same time.
        case sharedMeter
        /// One number of a registry is anchored twice, in different spellings.
        case respelledNumber
    }

    /// The position in the list, from 1. It changes when another claim is resolved.
    package var number: UInt64 = 0
    package let cause: Cause
    package let earlier: DRECRange
    /// Doubted until one of the two claims is cancelled or withdrawn.
    package let later: DRECRange

    package init(_ cause: Cause, earlier: DRECRange, later: DRECRange) {
        self.cause = cause
        self.earlier = earlier
        self.later = later
    }
}

extension DoubleClaimRecord: Described {
    package static let fields = Fields<DoubleClaimRecord>("DoubleClaim") {
        Field("cause", "Cause", .word(Cause.allCases.map(\.rawValue))) { $0.cause.rawValue }
        Field("earlier", "Counted first", .drecs) { ProtoRange($0.earlier) }
        Field("later", "Counted again", .drecs, about: "These D-RECs are doubted.") {
            ProtoRange($0.later)
        }
        Field("kilowattHours", "kWh", .kilowattHours, about: "Of the later claim.") {
            $0.later.count
        }
    }
}
