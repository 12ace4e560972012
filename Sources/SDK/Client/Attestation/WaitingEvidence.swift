import Foundation
package import Intake
import Ledger
import LedgerSchema
package import Primitives
import SwiftProtobuf
package import Wire

/// All entries that lack an account's attestation, which one file can attest together.
package struct WaitingEvidence {
    /// What a file says of one entry.
    package enum Finding {
        case agrees
        /// The file has none of its readings.
        case absent
        case differs(first: ReadComparison.Row, count: Int)
    }

    /// The oldest first.
    package let entries: [V1.Verification]
    private let client: NodeClient

    /// - Parameter owner: nil for all accounts' entries.
    package init(for attestor: AccountID, owner: AccountID?, _ client: NodeClient) async throws {
        self.client = client
        entries = try await client.unissuedEvidence(of: owner).filter {
            $0.account != attestor && !$0.standingAttestors.contains(attestor)
        }
    }

    /// The account whose devices decide how a file without names or periods is read.
    package var firstOwner: AccountID? { entries.first?.account }

    /// Compares every entry with the file, in one pass over each.
    package func compare(with file: ReadFile, take: (V1.Verification, Finding) -> Void) async throws
    {
        let own = try await AttestorFile(
            file, owners: Set(entries.map(\.account)).sorted(), client)
        try await client.forEachBatch(of: entries) { batch in
            for (entry, recorded) in batch {
                guard !recorded.rows.isEmpty else {
                    // A node that started from a snapshot lacks the entries before it.
                    client.note("The node does not have the readings of entry \(entry.entry).")
                    take(entry, .absent)
                    continue
                }
                let compared = try own.compare(try VerifiedReads(entry, recorded.rows).inForce)
                let differing = compared.differing
                guard compared.rows.contains(where: { $0.own != nil }) else {
                    take(entry, .absent)
                    continue
                }
                take(
                    entry,
                    differing.first.map { .differs(first: $0, count: differing.count) } ?? .agrees)
            }
        }
    }
}

extension SetOperation {
    /// Attests entries that were compared, as many in a transaction as the ledger takes.
    package func attest(
        _ entries: [V1.Verification], channel: ProtoChannel,
        report: (V1.Verification, BulkResult) -> Void
    ) async throws {
        try await submit(
            lists: entries.batched(upTo: LedgerLimits.attestedAtOnce), in: "items",
            channel: channel, isLast: true
        ) { entries in
            var action = ProtoAttest()
            action.items = entries.map { entry in
                .with {
                    $0.verification = entry.entry.rawValue
                    $0.readsRoot = Data(entry.readsRoot.bytes)
                }
            }
            return .attest(action)
        } report: { entries, result in
            for entry in entries { report(entry, result) }
        }
    }
}

extension NodeClient {
    /// The entries that are open or frozen, the oldest first.
    func unissuedEvidence(of owner: AccountID?) async throws -> [V1.Verification] {
        async let frozen = all(.verifications(account: owner, status: .frozen))
        let open = try await all(.verifications(account: owner, status: .open))
        // One that changes between the two requests may be in both lists.
        let entries = Dictionary((open + (try await frozen)).map { ($0.entry, $0) }) { $1 }
        return entries.values.sorted { $0.entry < $1.entry }
    }
}
