import Ledger
package import Primitives
import Wire

/// Attested D-RECs that now have other readings than at their first issue.
package struct RefillRecord: Sendable {
    package let range: DRECRange
    /// The block that issued their present readings. A file from before it shows others.
    package let block: Height

    package init(range: DRECRange, block: Height) {
        self.range = range
        self.block = block
    }

    package static let fields: Fields<RefillRecord> = Fields("Refill") {
        Field("range", "D-RECs", .drecs) { ProtoRange($0.range) }
        Field("block", "Block", .block) { $0.block.rawValue }
    }
}
