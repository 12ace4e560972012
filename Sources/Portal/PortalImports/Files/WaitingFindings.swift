import Client
import Intake
import Ledger
import Primitives

/// An attestor's file compared with all entries that lack the attestor's confirmation.
package struct WaitingFindings: Codable, Sendable {
    /// An entry with readings that the file does not confirm.
    package struct Disputed: Codable, Sendable {
        package let entry: UInt64
        package let readings: Int
        package let differing: Int
        package let first: ComparisonFindings.Difference
    }

    /// The disputed entries that a page lists.
    static let shownLimit = 200
    /// The agreeing entries that one confirmation signs; their numbers must fit into a reply.
    static let signedLimit = 100_000

    /// The oldest first, up to ``signedLimit``.
    package var agreeing: [UInt64] = []
    package var agreeingCount = 0
    package var agreeingWattHours: UInt64 = 0
    /// The oldest first, up to ``shownLimit``.
    package var disputed: [Disputed] = []
    package var disputedCount = 0
    /// Entries of which the file has no reading.
    package var absentCount = 0

    /// Shows that a confirmation is about the entries that the page had.
    package var fingerprint: String { Digest.sha256(Array("\(agreeing)".utf8)).hex }
}

extension WaitingFindings {
    init(_ upload: UploadedFile, owner: AccountID?, _ client: NodeClient) async throws {
        let waiting = try await WaitingEvidence(for: upload.account, owner: owner, client)
        guard let first = waiting.firstOwner else { return }
        var seen = RecordedReads(client: client, owner: first)
        let file = try await seen.open(TableFile(path: upload.path), try upload.choices.options())
        var found = self
        try await waiting.compare(with: file) { found.add($0, $1) }
        self = found
    }

    private mutating func add(_ entry: V1.Verification, _ finding: WaitingEvidence.Finding) {
        switch finding {
        case .absent: absentCount += 1
        case .agrees:
            agreeingCount += 1
            agreeingWattHours &+= entry.wattHours
            if agreeing.count < Self.signedLimit { agreeing.append(entry.entry.rawValue) }
        case .differs(let first, let count):
            disputedCount += 1
            guard disputed.count < Self.shownLimit else { return }
            disputed.append(
                Disputed(
                    entry: entry.entry.rawValue, readings: entry.readsCount, differing: count,
                    first: ComparisonFindings.Difference(first)))
        }
    }
}
