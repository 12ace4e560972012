package import Client
import Foundation
import Intake
import Localization
package import PortalCore
import Primitives
import Wire

/// Records the file of a job, in a child process.
///
/// After an interruption it starts from the file's beginning again. The ledger recognises the rows
/// that it has, so none counts twice.
package struct JobImport: ChildTask {
    let job: Int64

    package var processorSeconds: UInt64 { 3_600 }

    package func perform(in folder: String, _ client: NodeClient) async throws -> NoOutput {
        let context: PortalContext = try PortalContext(folder: folder, client: client)
        let recorder: JobRecorder = JobRecorder(context: context)
        try await Self.resume(job, context) { job, signer in
            switch job.kind {
            // A comparison by the readings' owner: the file takes their place.
            case .reads, .comparison: try await recorder.reads(job, signer)
            case .devices: try await recorder.devices(job, signer)
            }
        }
        return NoOutput()
    }

    /// Opens a job's key, settles the transactions of an interrupted run, and calls `record`.
    package static func resume(
        _ id: Int64, _ context: PortalContext, _ record: (Job, Signer) async throws -> Void
    ) async throws {
        guard let job = try await context.store.job(id), let sealed = job.seed,
            let key = try await context.keys.open(sealed, at: Job.place(id))
        else { throw ClientFailure.refused(Phrase("The key of this job is no longer available.")) }
        if job.choices.servesClients == true,
            try await context.client.get(.key(key.publicKey)).account != job.account
        {
            throw ClientFailure.refused(
                Phrase("Only an account's own users can send files for its clients."))
        }
        // The encrypted key differs each time that a job is started.
        let operation: JournalKey = JournalKey(number: Digest.sha256(sealed).bytes)
        try await context.outbox.resuming(operation) {
            try await record(job, context.signer(job.account, key))
        }
    }
}

/// Records tables of readings and of devices.
private struct JobRecorder {
    let context: PortalContext

    private var files: UploadFiles { UploadFiles(folder: context.folder) }

    private func upload(of job: Job) -> UploadedFile {
        UploadedFile(path: files.file(job.id), account: job.account, choices: job.choices)
    }

    func reads(_ job: Job, _ signer: Signer) async throws {
        var (file, recorded, warning) = try await upload(of: job).readings(
            signer.client, sentBy: signer.keys.first?.publicKey)
        recorded.source = job.channel
        let plan = ReadImport.Plan(
            replaces: job.replaces, isQuiet: true, corrects: job.evidence,
            groupsEvidence: job.choices.groupsEvidence == true)
        var sender: Signer = signer
        sender.usesAllowance = job.choices.usesAllowance == true
        let importer = try await ReadImport(sender, recorded: recorded, plan: plan) { [context] in
            context.signer($0).carryPath
        }
        var refused = JobRefusals()
        refused.language = job.choices.language
        var batches = FileImport(file, importer)
        let totals: ReadTotals = try await batches.run { step in
            for case .refused(let row, _) in step.events { refused.add(row) }
            // Known ones too: they may have been recorded just before a restart.
            for (owner, held) in step.entriesUnderReview {
                try await context.issueOnRelease(
                    held.sorted(), of: owner, with: signer.storableKey())
            }
            refused.byOwner.merge(step.refused, uniquingKeysWith: +)
            try await context.store.note(
                clients: Array(step.entriesUnderReview.keys), refused: refused.byOwner,
                ofJob: job.id)
            let done = job.size * Int64(step.rows) / Int64(max(1, file.rowCount))
            try await context.store.report(job.id, done: done, Job.Counts(step.totals))
        }
        if job.replaces { try await recorded.forgetCorrectedPayments() }
        if let payers = recorded.paymentImport?.payers {
            try await context.keep(payers, of: job.account, key: signer.storableKey())
        }
        var result: ImportResult = .init(totals, of: file, recorded)
        if let warning { result.notes.append(warning.phrase) }
        try await context.store.report(job.id, result)
        guard !refused.reasons.isEmpty else { return }
        try files.save(
            refused.summary, rows: file.text(of: refused.reasons, for: refused.language),
            ofJob: job.id)
    }

    func devices(_ job: Job, _ signer: Signer) async throws {
        var table = try await OwnedDeviceRows(
            upload(of: job), batchSize: DeviceImport.batchSize, signer.client)
        var counts = Job.Counts()
        var refused = JobRefusals()
        refused.language = job.choices.language
        var outcomes: [DeviceOutcome] = []
        var numbers: [NumberedDevice] = []
        var importers: [AccountID: DeviceImport] = [:]
        while let batch = try await table.next(refuse: { refused.add($0) }) {
            try await context.store.note(
                clients: batch.map(\.owner), refused: refused.byOwner, ofJob: job.id)
            for (owner, rows) in batch {
                try Task.checkCancellation()
                if importers[owner] == nil {
                    let signer = try await context.signer(owner, signer.storableKey())
                        .forManyTransactions()
                    // An interrupted run may have registered devices without their profiles.
                    try await KeptProfiles.deliverEarlier(signer)
                    importers[owner] = DeviceImport(
                        signer, channel: job.channel,
                        acceptsDoubts: job.choices.acceptsDoubts == true,
                        updates: job.replaces
                    ) { outcomes.append($0) }
                }
                outcomes = []
                try await importers[owner]?.register(rows.map { .success($0) })
                for row in outcomes.compactMap(\.refusal) { refused.add(row) }
                refused.byOwner[owner, default: 0] += outcomes.count { $0.refusal != nil }
                counts.known += outcomes.count { $0.status == .known }
                counts.recorded += outcomes.count { $0.entry != nil }
                numbers += outcomes.compactMap { NumberedDevice($0, owner: owner) }
                try await context.store.remember(namesIn: outcomes, of: owner)
            }
            counts.refused = refused.summary.count
            try await context.store.note(clients: [], refused: refused.byOwner, ofJob: job.id)
            try await context.store.report(
                job.id, done: Int64(clamping: table.file.position), counts)
        }
        // Only a program reads them.
        if job.choices.language == nil {
            try files.save(numbers.sorted { $0.line < $1.line }, ofJob: job.id)
        }
        try await context.store.report(job.id, table.result(counts))
        guard !refused.reasons.isEmpty else { return }
        try files.save(refused.summary, rows: table.text(of: refused.reasons), ofJob: job.id)
    }
}

/// The refused rows of a job so far.
package struct JobRefusals {
    package var summary = RefusalSummary()
    /// By line. Text takes far less memory than the rows of a file that is refused completely.
    package var reasons: [Int: String] = [:]
    var byOwner: [AccountID: Int] = [:]
    var language: Language?

    package init() {}

    package mutating func add(_ row: RefusedRow) {
        summary.add(row)
        reasons[row.line] = row.reasonCell(in: language)
    }
}

extension Job.Counts {
    fileprivate init(_ totals: ReadTotals) {
        self.init(
            recorded: totals.accepted, known: totals.known, refused: totals.refused,
            held: totals.heldForReview,
            unattested: totals.heldForAttestors + totals.stillUnattested,
            stillHeld: totals.stillHeld.values.reduce(0) { $0 + $1.rows },
            waiting: totals.waitingForApproval, declaredWattHours: totals.declaredWattHours)
    }
}
