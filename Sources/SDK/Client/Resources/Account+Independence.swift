import Ledger
import Wire

/// Hints for choosing reviewers before there is an action to try. The ledger decides, and also
/// knows bans and indirect ties.
extension V1.Account {
    /// Whether it is of a reviewing kind and independent of an owner.
    package func mayReview(_ owner: V1.Account) -> Bool {
        seemsIndependent(of: owner) && !owner.delegates.contains(id) && owner.formerSponsor != id
    }

    /// The same for recalls and adverse findings, which an owner cannot prevent by a delegation.
    package func seemsIndependent(of owner: V1.Account) -> Bool {
        kind.mayReview && status == .active && id != owner.id && owner.sponsor != id
            && sponsor != owner.id && !delegates.contains(owner.id)
    }
}
