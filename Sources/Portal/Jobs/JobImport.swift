import Client
import Foundation
import Intake
import Primitives
import Synchronization
import Wire

/// Records the file of a job, in the child process of a ``FileTask``.
///
/// After an interruption it starts from the file's beginning again. The ledger recognises the rows
/// that it has, so none counts twice.
struct JobImport {
    private static let rowsAtOnce = 5_000

    let entrance: Entrance
    let files: UploadFiles

    func record(_ id: Int64) async throws {
        guard let job = try await entrance.store.job(id), let sealed = job.seed,
            let key = entrance.signingKey(sealed, at: Job.place(id))
        else { throw ClientFailure.refused("the key of this job is no longer available") }
        let signer = Signer(
            client: entrance.client, account: job.account, keys: [key],
            path: files.path(of: job.account))
        // The encrypted key differs each time that a job is started.
        let operation = Outbox.Operation(number: Digest.sha256(sealed).bytes)
        try await entrance.outbox.resuming(operation) {
            switch job.kind {
            // A comparison by the readings' owner: the file takes their place.
            case .reads, .comparison: try await reads(job, signer)
            case .devices: try await devices(job, signer)
            }
        }
    }

    private func reads(_ job: Job, _ signer: Signer) async throws {
        var recorded = RecordedReads(client: signer.client, owner: signer.account)
        let file = try await recorded.open(
            TableFile(path: files.file(job.id)), try job.choices.options())
        var rows = try ReadRows(file, batchSize: JobImport.rowsAtOnce)
        var importer = try await ReadImport(
            signer, recorded: recorded,
            plan: ReadImport.Plan(
                replaces: job.replaces, isQuiet: true, corrects: job.evidence),
            carries: "\(signer.path).carry", tell: RowReport())
        var awaited: Set<LogIndex> = []
        var isLast = false
        while !isLast {
            try Task.checkCancellation()
            if let batch = try rows.nextBatch() {
                try await importer.submit(batch)
            } else {
                try await importer.submitRest()
                isLast = true
            }
            if let key = signer.keys.first {
                // Known ones too: they may have been recorded just before a restart.
                let held = importer.report.entriesUnderReview.subtracting(awaited)
                try await entrance.wait(for: held.sorted(), of: job.account, with: key)
                awaited.formUnion(held)
            }
            let counts = importer.report.counts
            try await entrance.store.report(
                job.id, done: Int64(clamping: rows.position),
                Job.Counts(
                    recorded: counts.accepted, known: counts.known, refused: counts.refused))
        }
        _ = try importer.report.write(files.refusals(job.id), of: file) {
            ReadsPreview.inWords($0)
        }
    }

    private func devices(_ job: Job, _ signer: Signer) async throws {
        // An interrupted run may have registered devices without handing over their profiles.
        try await KeptProfiles.deliverEarlier(signer)
        let told = Mutex((counts: Job.Counts(), reasons: [Int: String](), names: [String]()))
        var importer = DeviceImport(
            signer, channel: .csv, acceptsDoubts: job.replaces, updates: job.replaces,
            tell: RowReport(object: { row in
                told.withLock { told in
                    switch row.text("status") {
                    case "registered", "updated":
                        told.counts.recorded += 1
                        told.names.append(row.text("externalId"))
                    case "known":
                        told.counts.known += 1
                        told.names.append(row.text("externalId"))
                    case "refused":
                        told.counts.refused += 1
                        let line = Int(row.number("line") ?? 0)
                        let reason = row.text("reason")
                        told.reasons[line] = DeviceImport.question(in: reason) ?? reason
                    default: break
                    }
                }
            }))
        let table = try TableFile(path: files.file(job.id))
        var rows = try RowFile.devices(table, batchSize: 500)
        while let batch = try rows.nextBatch() {
            try Task.checkCancellation()
            let spelled = batch.compactMap { try? $0.get() }
                .map { ($0.externalID, $0.writtenName) }
            try await importer.register(batch)
            let (counts, names) = told.withLock { told in
                defer { told.names = [] }
                return (told.counts, told.names)
            }
            let known = Set(names.compactMap { ExternalID(written: $0) })
            try await entrance.store.remember(
                spelled.filter { known.contains($0.0) }, of: job.account)
            try await entrance.store.report(job.id, done: job.size, counts)
        }
        let reasons = told.withLock { $0.reasons }
        guard !reasons.isEmpty else { return }
        try Data(table.text(of: reasons, header: rows.header).utf8)
            .write(to: URL(fileURLWithPath: files.refusals(job.id)), options: .atomic)
    }
}
