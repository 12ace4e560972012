import Intake
import Primitives

extension ReadImport {
    /// Runs a complete import of one account's records that are not from a file.
    mutating func recordOneBatch(_ records: [Intake.ReadRecord]) async throws -> (
        events: [ReadEvent], entriesUnderReview: Set<LogIndex>
    ) {
        try await submit(records.map { .success($0) })
        try await submitRest()
        return (report.take().events, entriesUnderReview[signer.account] ?? [])
    }
}
