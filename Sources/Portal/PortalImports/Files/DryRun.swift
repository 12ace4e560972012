package import Client
import Intake
import Primitives
import Wire

/// The result that an upload would have.
package struct DryRun: Codable, Sendable {
    package let result: ImportResult
    /// The first 100.
    package let refusals: [RefusedRow]

    init(readings upload: UploadedFile, _ client: NodeClient) async throws {
        let found: ReadingsFindings = try await .init(upload, export: nil, client)
        result = found.result
        refusals = found.refusals.firstRows
    }

    init(devices upload: UploadedFile, _ client: NodeClient) async throws {
        var table: OwnedDeviceRows = try await .init(
            upload, batchSize: DeviceImport.batchSize, client)
        var refused: RefusalSummary = .init()
        var counts: Job.Counts = .init()
        while let batch = try await table.next(refuse: { refused.add($0) }) {
            let outcomes: [DeviceOutcome] = try await upload.outcomes(of: batch, client)
            for row in outcomes.compactMap(\.refusal) { refused.add(row) }
            counts.known += outcomes.count { $0.status == .known }
            counts.recorded += outcomes.count { [.registered, .updated].contains($0.status) }
        }
        counts.refused = refused.count
        result = table.result(counts)
        refusals = refused.firstRows
    }
}

extension UploadedFile {
    /// Runs the importer of devices without a key, so that it signs nothing.
    func outcomes(of batch: [(owner: AccountID, rows: [DeviceRow])], _ client: NodeClient)
        async throws -> [DeviceOutcome]
    {
        var outcomes: [DeviceOutcome] = []
        for (owner, rows) in batch {
            var importer: DeviceImport = .init(
                Signer(client: client, account: owner, keys: [], path: ""), channel: .api,
                acceptsDoubts: choices.acceptsDoubts == true, updates: replaces
            ) { outcomes.append($0) }
            for part in rows.batched(upTo: DeviceImport.batchSize) {
                try await importer.register(part.map { .success($0) })
            }
        }
        return outcomes.sorted { $0.line < $1.line }
    }
}
