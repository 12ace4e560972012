package import Client
import Localization
import Primitives
import SwiftProtobuf
package import Wire

/// A member's approval of a proposal, or of a proposed change of the authorities.
package struct AuthorityApproval: Sendable {
    /// Nil for a change of the authorities.
    package let proposal: V1.Proposal?
    package private(set) var change: V1.AuthorityChange?
    package let action: ProtoTransactionBody.OneOf_Action

    /// Checks that each newcomer has named a block of this node's chain. The ledger cannot, since
    /// its state holds no block hashes.
    package init(of change: UInt64, _ client: NodeClient) async throws {
        action = .approveAuthorityChange(.with { $0.change = change })
        proposal = try await client.find(.proposal(LogIndex(change)))
        if let proposal {
            guard proposal.status != .open else { return }
            throw ClientFailure.refused(Phrase("This proposal is no longer open."))
        }
        guard let found = try await client.find(.authorityChange(change)) else {
            throw ClientFailure.refused(
                Phrase(
                    english:
                        "There is no authority change #\(change), and no proposal of that number.",
                    or: Phrase("This proposal is no longer open.")))
        }
        guard found.isOpen else {
            throw ClientFailure.refused(
                Phrase(
                    english: "the change #\(change) is \(found.status): it needs no approval",
                    or: Phrase("This proposal is no longer open.")))
        }
        self.change = found
        let joins: [V1.Join] = try await client.all(.authorityJoins).flatMap(\.joins)
        for seat in found.changes.compactMap(\.to) { try await Self.check(seat, joins, client) }
    }

    private static func check(_ seat: V1.Seat, _ joins: [V1.Join], _ client: NodeClient)
        async throws
    {
        let name: PhraseValue = .user(seat.name)
        guard let join = joins.first(where: { $0.seat == seat }) else {
            throw ClientFailure.failed(
                Phrase(
                    "{name} no longer presents these keys; it has since joined again",
                    ["name": name]))
        }
        let height: Height = join.height
        let hash: Digest =
            try await height.rawValue == 0 ? client.network() : client.get(.block(height)).hash
        guard hash == join.blockHash else {
            throw ClientFailure.failed(
                Phrase(
                    "{name} has not caught up: the block {height} that it names is not this node’s",
                    ["name": name, "height": "\(height)"]))
        }
    }
}
