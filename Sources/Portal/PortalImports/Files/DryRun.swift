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

    /// The ledger's own refusals appear only in the real run.
    init(devices upload: UploadedFile, _ client: NodeClient) async throws {
        var table: OwnedDeviceRows = try await .init(
            upload, batchSize: DeviceImport.batchSize, client)
        var refused: RefusalSummary = .init()
        var counts: Job.Counts = .init()
        while let batch = try await table.next(refuse: { refused.add($0) }) {
            for (owner, rows) in batch {
                var importer: DeviceImport = .init(
                    Signer(client: client, account: owner, keys: [], path: ""), channel: .api,
                    acceptsDoubts: upload.replaces, updates: upload.replaces
                ) {
                    if let row = $0.refusal {
                        refused.add(row)
                    } else if $0.status == .known {
                        counts.known += 1
                    } else {
                        counts.recorded += 1
                    }
                }
                try await importer.register(rows.map { .success($0) })
            }
        }
        counts.refused = refused.count
        result = table.result(counts)
        refusals = refused.firstRows
    }
}
