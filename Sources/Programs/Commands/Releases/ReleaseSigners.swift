import Client
import Ledger
import Primitives
import Wire

/// Who may sign a release today, according to a node: the same keys that approve proposals.
///
/// The keys of nodes do not count, because a bad build could use them to sign its successor.
struct ReleaseSigners {
    let status: V1.Status
    let seats: [V1.Seat]
    private let client: NodeClient

    init(asking client: NodeClient) async throws {
        self.client = client
        status = try await client.get(.status)
        guard let set = try await client.first(ListResource.authorities), !set.authorities.isEmpty
        else { throw ClientFailure.failed("the node reports no authorities") }
        seats = set.authorities
    }

    var quorum: Int { Quorum.size(among: seats.count) }

    /// Why the node may have missed a change of members or keys. One that is cut off stays ready.
    var staleBecause: String? {
        if let reason = status.notReadyBecause { return reason }
        if let warning = status.warning { return warning }
        return status.hasOldHead ? "no block for over a day" : nil
    }

    /// Why a signature does not count for a package; nil if it does.
    func refusal(of signature: ReleaseSignature, for sha256: Digest) async throws -> String? {
        guard signature.network == status.network.hash else {
            return "it is for another network, \(signature.network)"
        }
        guard signature.sha256 == sha256 else {
            return "the package differs from the signed one, whose SHA-256 is \(signature.sha256)"
        }
        return try await refusal(of: signature.publicKey, for: signature.account)
    }

    /// Why a key cannot sign for an account; nil if it can.
    func refusal(of publicKey: PublicKey, for account: AccountID) async throws -> String? {
        guard seats.contains(where: { $0.account == account }) else {
            return try await hadSeat(account)
                ? "\(account) is a former member" : "\(account) is not a member with a seat"
        }
        guard let key = try await client.find(.key(publicKey)), key.account == account else {
            return "the key does not belong to \(account)"
        }
        guard key.validUntilEntry == nil else { return "the key was removed from \(account)" }
        guard key.roles.contains(.admin) else { return "the key lacks the role admin" }
        let member: V1.Account = try await client.get(.account(account))
        return member.status == .active ? nil : "\(account) is suspended"
    }

    private func hadSeat(_ account: AccountID) async throws -> Bool {
        var isFound: Bool = false
        try await client.forEach(ListResource.authorities) { set in
            isFound = set.authorities.contains { $0.account == account }
            return !isFound
        }
        return isFound
    }
}
