import Foundation
package import Primitives
package import Wire

extension StateKey {
    package static func inspection(_ entry: LogIndex) -> StateKey {
        StateKey(.inspection, entry.rawValue)
    }

    static func seedBlock(_ height: UInt64) -> StateKey { StateKey(.seedBlock, height) }
}

extension ProtoInspectionPlan {
    /// What a draw puts on the chain.
    package func commitment(secret: [UInt8]) -> Digest {
        Digest.tagged(.inspectionPlan, secret + canonicalBytes)
    }

    /// Proposers lack the secret, and the inspector commits to it before that block exists.
    package static func seed(secret: [UInt8], nextBlock: [UInt8]) -> Digest {
        Digest.sha256(secret + nextBlock)
    }

    /// Whether its period, its scope and its number of draws are possible.
    package var isValid: Bool {
        let drecs: [DRECRange] = ranges.compactMap { DRECRange($0) }
        return start < end && end <= Timestamp.maximum.rawValue
            && (1...LedgerLimits.inspectionDraws).contains(Int(draws))
            && (producer == 0 || ranges.isEmpty) && ranges.count <= LedgerLimits.rangesPerAction
            && drecs.count == ranges.count
            && zip(drecs, drecs.dropFirst()).allSatisfy { $0 < $1 && $0.intersection($1) == nil }
    }
}
