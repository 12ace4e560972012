/// How far back a proof follows its D-RECs. The raw values are published in files and queries.
package enum ProofDepth: String, CaseIterable, Sendable {
    /// Every owner, and every reading behind the energy.
    case readings
    /// Every owner, and the entries that issued the energy, without their readings.
    case issuance
    /// The present owners, and the entries that redeemed or retired the D-RECs.
    case holdings
    /// The same, but of frozen energy only each series' total. Its size has a bound for a
    /// redemption, however many holes there are.
    case totals

    /// Whether the D-RECs are followed back beyond their last step.
    package var hasHistory: Bool { self == .readings || self == .issuance }
}

/// A caller's choices for a proof of D-RECs. The node decides what is left open.
package struct ProofForm: Equatable, Sendable {
    /// Nil for the deepest proof that fits ``ProofFile/preferredBytes``.
    package var depth: ProofDepth?
    /// Whether to prove the country even if only that needs format 6. Nil does so for redemptions
    /// made under rules 7 or later, which no older verifier has seen.
    package var withCountry: Bool?

    package init(depth: ProofDepth? = nil, withCountry: Bool? = nil) {
        self.depth = depth
        self.withCountry = withCountry
    }
}
