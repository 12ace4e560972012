import Client
import Foundation
import Intake
package import Logging
import Primitives
import ServiceLifecycle
import Synchronization
import Wire

/// Files that people have handed in, recorded one after the other.
///
/// A job goes on after a restart from its file's beginning: what the ledger has already is known
/// there, so that no row counts twice.
package final class JobService: Service {
    private static let rowsAtOnce = 5_000
    /// A node that is busy or cut off is asked again for so long.
    private static let tries = 60
    private static let keptSeconds: UInt64 = 7 * 86_400

    let folder: String
    private let entrance: Entrance
    private let logger: Logger
    let mailer: Mailer
    private let news = AsyncStream.makeStream(of: Void.self, bufferingPolicy: .bufferingNewest(1))

    package init(_ entrance: Entrance, folder: String, mailer: Mailer, logger: Logger) {
        self.mailer = mailer
        self.entrance = entrance
        self.folder = folder
        self.logger = logger
    }

    func file(_ id: Int64) -> String { "\(folder)/job-\(id)" }
    func refusals(_ id: Int64) -> String { "\(folder)/job-\(id).refused.csv" }

    /// Signs for an account; what imports leave lies in the portal's folder.
    func signer(_ account: AccountID, _ key: SigningKey) -> Signer {
        Signer(
            client: entrance.client, account: account, keys: [key], path: path(of: account))
    }

    func path(of account: AccountID) -> String { "\(folder)/\(account)" }

    func start(_ id: Int64, _ key: SigningKey, _ choices: ReadChoices, replaces: Bool) async throws
    {
        let seed = Seal.close(key.seed, entrance.nodeKey, at: Job.place(id))
        try await entrance.store.start(id, seed: seed, choices, replaces: replaces)
        news.continuation.yield()
    }

    package func run() async throws {
        await cancelWhenGracefulShutdown {
            await self.work()
            for await _ in self.news.stream { await self.work() }
        }
        try await entrance.desk.stop()
    }

    /// Does all that waits.
    private func work() async {
        await forgetOldFiles()
        while !Task.isCancelled {
            do {
                guard let job = try await entrance.store.nextJob() else { return }
                try await finish(job)
            } catch {
                if !Task.isCancelled { logger.error("portal", metadata: ["error": "\(error)"]) }
                return
            }
        }
    }

    /// Files that nobody said yes to, or that stopped, are kept for a week.
    private func forgetOldFiles() async {
        let end = Entrance.now - JobService.keptSeconds
        for id in (try? await entrance.store.forgetJobs(before: end)) ?? [] {
            try? FileManager.default.removeItem(atPath: file(id))
            try? FileManager.default.removeItem(atPath: refusals(id))
        }
    }

    /// Does one job, however often the node has to be asked.
    private func finish(_ job: Job) async throws {
        for attempt in 1...JobService.tries {
            do {
                try await record(job)
                return try await end(job, .done, "")
            } catch is CancellationError {
                throw CancellationError()
            } catch let failure as ClientFailure where !failure.isRefusal {
                guard attempt < JobService.tries else {
                    return try await end(job, .stopped, "\(failure)")
                }
                try await Task.sleep(for: .seconds(min(attempt, 10)))
            } catch {
                try Task.checkCancellation()
                // Whose file it is knows its name, not its place here.
                let reason = "\(error)".replacing(file(job.id), with: "The file")
                return try await end(job, .stopped, reason)
            }
        }
    }

    private func end(_ job: Job, _ state: Job.State, _ reason: String) async throws {
        try await entrance.store.end(job.id, state, reason: reason, at: Entrance.now)
        if state == .done { try? FileManager.default.removeItem(atPath: file(job.id)) }
        if let login = try await entrance.store.login(of: job.publicKey) {
            let what = state == .done ? "Your file is recorded" : "Your file was not recorded"
            mailer.tell(login, what, "/my/jobs/\(job.id)")
        }
    }

    private func record(_ job: Job) async throws {
        guard let sealed = job.seed,
            let key = entrance.signingKey(sealed, at: Job.place(job.id))
        else { throw ClientFailure.refused("the key of this job is no longer available") }
        let signer = signer(job.account, key)
        switch job.kind {
        // A comparison by who has sent them: the file takes their place.
        case .reads, .comparison: try await reads(job, signer)
        case .devices: try await devices(job, signer)
        }
    }

    private func reads(_ job: Job, _ signer: Signer) async throws {
        var recorded = RecordedReads(client: signer.client, owner: signer.account)
        let file = try await recorded.open(
            TableFile(path: file(job.id)), try job.choices.options())
        var rows = try ReadRows(file, batchSize: JobService.rowsAtOnce)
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
        _ = try importer.report.write(refusals(job.id), of: file) {
            ReadsPreview.inWords($0)
        }
    }

    private func devices(_ job: Job, _ signer: Signer) async throws {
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
        let table = try TableFile(path: file(job.id))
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
            .write(to: URL(fileURLWithPath: refusals(job.id)), options: .atomic)
    }
}
