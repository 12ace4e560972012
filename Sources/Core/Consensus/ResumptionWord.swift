package import Primitives

/// What an operator says so that a node signs again although its own votes were lost (D5).
package struct ResumptionWord: Equatable, Sendable {
    /// Vote keys of authorities that are not waited for: they will not come back.
    package let without: [PublicKey]
    /// What only lost machines knew to be final may be replaced by something else. Needed where so
    /// many lost their votes that they could have made blocks final among themselves.
    package let givesUpLostBlocks: Bool

    package init(without: [PublicKey] = [], givesUpLostBlocks: Bool = false) {
        self.without = without
        self.givesUpLostBlocks = givesUpLostBlocks
    }
}
