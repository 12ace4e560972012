import Foundation
package import Primitives
import Wire

/// The ledger's record of an account's claim.
package struct ProvenClaim: Equatable, Sendable {
    package let id: Digest
    package let account: AccountID
    /// Nil while it is current.
    package let successor: Digest?
    /// The redemptions that were bound to it after they were made.
    package let redemptions: [LogIndex]
}

extension LineageReplay {
    mutating func prove(claims ids: [Digest], of account: AccountID) throws(ProofFailure) {
        let owner: [UInt8] = withUnsafeBytes(of: account.rawValue.bigEndian) { Array($0) }
        for id in ids {
            let hash: Digest = Digest.sha256(owner + id.bytes)
            let key = ProvenLeaves.Key(.claim, hash.word0, hash.word1, hash.word2, hash.word3)
            guard let leaf = try leaves.value(ProtoClaimValue.self, key) else {
                throw ProofFailure(.lineage, "no leaf of claim \(id.hex)")
            }
            statement.claims.append(
                ProvenClaim(
                    id: id, account: account, successor: Digest(bytes: leaf.successor),
                    redemptions: leaf.redemptions.map { LogIndex($0) }))
        }
    }
}
