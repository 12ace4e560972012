import Intake
import Ledger
import LedgerSchema
import Primitives
import Wire

/// Settles the length of rows that state none.
extension RecordedReads {
    /// The same file, in which sparse rows are as long as the recorded readings between them.
    ///
    /// - Throws: a question if they can also be longer.
    mutating func withRecordedLengths(_ file: ReadFile) async throws -> ReadFile {
        var sparse: SparseRows = .init(file)
        guard !sparse.devices.isEmpty else { return file }
        // The public port takes requests for each device, so a preview stops at an ordinary sample.
        let limit: Int = usesMemberPort ? .max : 50
        let size: Int = usesMemberPort ? DevicePeriod.requestLimit : 100
        var compared: Set<ExternalID> = []
        var rows: ReadRows = try .init(file, batchSize: size)
        while compared.count < limit || sparse.isFound, let batch = try rows.nextBatch() {
            let records: [Intake.ReadRecord] = batch.compactMap { try? $0.get() }.filter {
                sparse.devices.contains($0.externalID)
            }
            guard !records.isEmpty else { continue }
            compared.formUnion(records.map(\.externalID))
            forgetDevices()
            try await resolve(records.map(\.externalID))
            for record in records { _ = try await device(record.externalID) }
            let found: [DeviceID: [Read]] = try await around(records)
            for own in ReadImport.byDevice(records) {
                guard let device = known(own[0].externalID), let reads = found[device] else {
                    continue
                }
                let readings: [SparseRows.Reading] = reads.map {
                    (start: $0.row.start, end: $0.row.end, energy: $0.row.energy)
                }
                try sparse.compare(own, with: readings)
            }
        }
        guard let shortened = try sparse.shortened() else { return file }
        // A device's only row follows the other devices, whose length has just changed.
        return try await withRecordedLengths(shortened)
    }
}
