import Client
import LedgerSchema
import Localization
import Markup
import PortalCore
import Primitives

/// Readings that were submitted for attestation, with the names that pages show.
struct Submission {
    var record: V1.Verification
    /// The registry's name for the project.
    let facility: String
    /// Of the owner and the attestors.
    let names: AccountNames
    let summary: V1.ReadSummary?

    static func path(_ entry: LogIndex) -> PortalURL { .attestation(entry) }

    static func load(_ records: [V1.Verification], _ client: NodeClient, _ cache: ReadSummaries)
        async throws -> [Submission]
    {
        let projects = try await client.projects(records.map(\.project))
        let names = try await client.names(
            of: records.flatMap { [$0.account] + $0.standingAttestors })
        let summaries = try await cache.of(records.map(\.entry))
        return records.map {
            Submission(
                record: $0, facility: projects[$0.project]?.facility ?? $0.project.description,
                names: names, summary: summaries[$0.entry])
        }
    }

    var attestors: HTML {
        let attestors = record.standingAttestors.map { HTML(user: names[$0]) }
        return attestors.isEmpty ? tr("Nobody yet") : .enumeration(attestors)
    }

    var badge: HTML {
        // Issued energy may have been recalled since, which only its D-RECs' standing shows.
        let tones: [VerificationStatus: Tone] = [.open: .waiting, .frozen: .bad]
        return record.status.map { .status(HTML($0.phrase), tones[$0] ?? .neutral) } ?? .empty
    }
}
