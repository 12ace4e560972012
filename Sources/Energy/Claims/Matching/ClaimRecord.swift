package import Primitives
import Verifier

/// The ledger's evidence that a claim is current, so that no other current claim has its energy.
package struct ClaimRecord: Sendable {
    let account: AccountID
    /// The redemptions that were bound later, to the claim or to one that it restates.
    let redemptions: Set<LogIndex>

    /// For a plan, whose confirmation will bind these redemptions.
    package init(expecting redemptions: Set<LogIndex>, of account: AccountID) {
        self.account = account
        self.redemptions = redemptions
    }

    /// Successors form no cycle, so each restated claim leads to this one.
    init(_ claims: [ProvenClaim], of file: ClaimFile) throws(ClaimFailure) {
        guard claims.map(\.id.hex) == file.ids, let first = claims.first else {
            throw ClaimFailure(.proofs, "the recorded claims are not those of claim.json")
        }
        for claim in claims {
            let isInLine: Bool =
                claim.id.hex == file.id
                ? claim.successor == nil
                : claim.successor.map { file.includes(claim: $0.hex) } == true
            guard isInLine else {
                throw ClaimFailure(
                    .proofs, "claim \(claim.id.hex) has another successor on the ledger")
            }
        }
        account = first.account
        redemptions = Set(claims.flatMap(\.redemptions))
    }
}
