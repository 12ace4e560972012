import Foundation
package import Intake
package import Ledger
import Localization
package import Primitives
import SwiftProtobuf
import Wire

/// Readings that were submitted for attestation.
package struct VerifiedReads {
    package let entry: LogIndex
    package let owner: AccountID
    /// As the ledger has them, each with its window.
    package let recorded: [ReadRow]
    /// The rows of ``recorded`` that a correction has replaced.
    let corrected: RowMarks
    /// Whether it is a correction that can only be corrected whole (L34).
    let awaitsFirstIssueAsCorrection: Bool
    private let root: Digest

    /// - Throws: where the node has other rows than the ledger binds.
    package init(_ entry: LogIndex, _ client: NodeClient) async throws {
        try self.init(
            try await client.get(.verification(entry)),
            try await ReadWithdrawal(entry, client).recorded)
    }

    init(_ verification: V1.Verification, _ rows: [ReadRow]) throws {
        entry = verification.entry
        owner = verification.account
        corrected = RowMarks(
            runs: (verification.correctedRows ?? []).map { run in
                .with {
                    $0.first = UInt32(clamping: run.first)
                    $0.count = UInt32(clamping: run.count)
                }
            })
        awaitsFirstIssueAsCorrection =
            verification.corrects != nil && verification.issuedByEntry == nil
        recorded = rows
        root = Transaction.readsRoot(of: recorded)
        guard root == verification.readsRoot else {
            throw ClientFailure.refused(
                Phrase(
                    "The node has readings of entry {entry} that do not match its proof.",
                    ["entry": "\(entry)"]))
        }
    }

    /// The rows that no correction has replaced.
    package var inForce: [ReadRow] {
        recorded.indices.filter { !corrected.contains($0) }.map { recorded[$0] }
    }

    /// The number of the only device, by which a file that names none can be read.
    package var onlyDevice: DeviceID? {
        let devices = Set(recorded.map(\.device))
        return devices.count == 1 ? devices.first : nil
    }

    /// Compares the readings with those of an attestor's own file. Devices are called there as
    /// their owner does, or by their numbers; the only one, as the file likes.
    package func compared(with file: ReadFile, _ client: NodeClient) async throws -> ReadComparison
    {
        let (devices, only) = (Set(recorded.map(\.device)), onlyDevice)
        let own = try await AttestorFile(file, owners: [owner], client) { name in
            if let number = DeviceID(argument: name.text), devices.contains(number) {
                return number
            }
            return file.series.count == 1 ? only : nil
        }
        return try own.compare(inForce)
    }

    package func attest(in plan: Plan) {
        var item = ProtoAttestedReads()
        item.verification = entry.rawValue
        item.readsRoot = Data(root.bytes)
        var action = ProtoAttest()
        action.items = [item]
        plan.add(.attest(action))
    }

    package func issue(in plan: Plan) {
        var action = ProtoIssue()
        action.verification = entry.rawValue
        plan.add(.issue(action), reads: recorded)
    }
}
