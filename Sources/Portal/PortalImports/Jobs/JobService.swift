package import Client
import FairShares
import Foundation
import Intake
package import PortalCore
package import Primitives
import Synchronization
package import Wire

/// Accepts uploaded files, and queues them for ``RecordUploads``.
package final class JobService: Sendable {
    private struct Running {
        /// Nil while kept payments are recorded.
        let job: Int64?
        let since: ContinuousClock.Instant = .now
    }

    package let context: PortalContext
    package let files: UploadFiles
    package let reader: FileReader
    private let scheduler: Scheduler
    private let running: Mutex<[AccountID: Running]> = Mutex([:])

    package init(_ context: PortalContext, _ scheduler: Scheduler, _ children: ChildRunner) {
        self.context = context
        self.scheduler = scheduler
        files = UploadFiles(folder: context.folder)
        reader = FileReader(children, context.client)
    }

    /// Moves a received file into a new job, which waits to be started.
    ///
    /// - Throws: ``FairShares/ShareExceeded``.
    package func add(
        _ path: String, named name: String, _ kind: Job.Kind, for account: AccountID,
        _ key: PublicKey, _ choices: ReadChoices, evidence: LogIndex? = nil,
        channel: ProtoChannel = .csv
    ) async throws -> Int64 {
        try await context.client.requireWorkingRules()
        let handle = try FileHandle(forUpdating: URL(fileURLWithPath: path))
        defer { try? handle.close() }
        try handle.synchronize()
        let id = try await context.store.upload(
            name, kind, size: Int(try handle.seekToEnd()), for: account, key, choices,
            evidence: evidence, channel: channel, at: context.clock.seconds)
        // An earlier job with this number may have left files.
        files.remove(job: id)
        try FileManager.default.moveItem(atPath: path, toPath: files.file(id))
        try DurableFile.keepName(of: files.file(id))
        return id
    }

    /// - Parameter key: the user's. The job gets its upload key instead, if there is one.
    package func start(_ id: Int64, _ key: SigningKey, _ choices: ReadChoices, replaces: Bool)
        async throws
    {
        let least = try await context.keys.uploadKey(for: key)
        let seed = context.keys.seal(least, at: Job.place(id))
        try await context.store.start(id, seed: seed, choices, replaces: replaces)
        scheduler.wake(RecordUploads.self)
    }

    /// Lists of refused rows have as much room as uploads. Beyond it the oldest expire early.
    func expireRefusals(of account: AccountID) async throws {
        var bytes: Int = 0
        for id in try await context.store.jobsWithRefusals(of: account) {
            let attributes = try? FileManager.default.attributesOfItem(atPath: files.refusals(id))
            guard let size = attributes?[.size] as? Int else { continue }
            if (try? context.shares.check(stored: bytes, of: .uploadFiles)) == nil {
                files.remove(job: id)
            }
            bytes += size
        }
    }

    package func discard(_ id: Int64) async throws {
        try await context.store.listErasure(ofJob: id)
        try await context.store.forget(job: id)
        files.remove(job: id)
    }

    /// An estimate from the job's progress so far; nil until it has made some.
    package func timeLeft(of job: Job) -> Duration? {
        guard job.done > 0, job.done < job.size,
            let current = running.withLock({ $0[job.account] }), current.job == job.id
        else { return nil }
        return (ContinuousClock.now - current.since) * (job.size - job.done) / job.done
    }

    /// Runs `work` unless another job of the account is running, which may be one of the other
    /// size, or its kept payments.
    func exclusively(for account: AccountID, job: Int64?, _ work: () async throws -> Void)
        async throws
    {
        let isFree: Bool = running.withLock { running in
            guard running[account] == nil else { return false }
            running[account] = Running(job: job)
            return true
        }
        guard isFree else { return }
        defer {
            running.withLock { $0[account] = nil }
            scheduler.wake(RecordUploads.self)
        }
        try await work()
    }
}
