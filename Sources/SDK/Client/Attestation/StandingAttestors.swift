package import Primitives

extension V1.Verification {
    /// The accounts whose attestations are not revoked.
    package var standingAttestors: [AccountID] {
        attestations.filter { $0.revokedByEntry == nil }.map(\.account)
    }

    /// Whether there are enough attestors for one to be an auditor and one an operator.
    package var hasTwoAttestors: Bool { standingAttestors.count > 1 }
}
