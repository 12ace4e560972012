import Client
import Foundation
import Intake
import Localization
import Logging
package import PortalCore
package import Primitives
import Synchronization

/// Records started uploads: each account's in order, and several accounts' at the same time.
package final class RecordUploads: Routine {
    /// Each size is a routine of its own, so that a small file never waits for a large one of
    /// another account.
    package enum Size: String, CaseIterable {
        case small, large

        private static let smallBytes: Int64 = 256 * 1_024

        init(of job: Job) { self = job.size <= Self.smallBytes ? .small : .large }
    }

    /// Returns the task for a job that another importer than ``JobImport`` records.
    package typealias OtherTask = @Sendable (_ job: Int64) async throws -> (any ChildTask)?

    private struct Failures {
        var attempts: Int = 0
        var crashes: Int = 0
    }

    /// A job stops when the node has failed its requests this often.
    private static let attemptLimit: Int = 60
    /// A job stops when its file has ended the child process this often.
    private static let crashLimit: Int = 2

    package let schedule: Schedule
    private let size: Size
    private let jobs: JobService
    private let children: ChildRunner
    private let otherTask: OtherTask
    private let failures: Mutex<[Int64: Failures]> = Mutex([:])

    private var context: PortalContext { jobs.context }

    package init(
        _ size: Size, _ jobs: JobService, _ children: ChildRunner, otherTask: @escaping OtherTask
    ) {
        // Each child process may take 1 GB.
        schedule = Schedule(
            "portal", step: "\(size.rawValue) uploads", every: .seconds(10), atOnce: 2,
            timeLimit: .seconds(6 * 3_600), pauses: Duration.seconds(1)...Duration.seconds(10))
        self.size = size
        self.jobs = jobs
        self.children = children
        self.otherTask = otherTask
    }

    package func due(at now: Timestamp) async throws -> [Int64] {
        try await context.store.nextJobs().filter { Size(of: $0) == size }.map(\.id)
    }

    package func run(_ id: Int64, at now: Timestamp) async throws {
        guard let queued = try await context.store.job(id) else { return }
        try await jobs.exclusively(for: queued.account, job: id) {
            // It may have ended since the list was read.
            guard let job = try await context.store.job(id), job.state == .waiting else { return }
            // The child process could report a paused key only as the job's failure.
            _ = try await context.keys.open(job.seed ?? [], at: Job.place(id))
            let problem: ImportProblem? = try await record(job)
            try await end(job, problem == nil ? .done : .stopped, problem)
            failures.withLock { $0[id] = nil }
        }
    }

    /// - Returns: the reason why the job stops; nil if it is done.
    /// - Throws: a failure after which the job is tried again.
    private func record(_ job: Job) async throws -> ImportProblem? {
        var counts: Failures = failures.withLock { $0[job.id] } ?? Failures()
        counts.attempts += 1
        defer { failures.withLock { [counts] in $0[job.id] = counts } }
        let task: any ChildTask = try await otherTask(job.id) ?? JobImport(job: job.id)
        do {
            try await children.run(task)
            return nil
        } catch let crash as ChildRunner.Crash {
            context.logger.warning("reader ended", metadata: ["job": "\(job.id)"])
            counts.crashes += 1
            guard counts.crashes >= Self.crashLimit else { throw crash }
            return crash.problem
        } catch let failure as ClientFailure {
            try Task.checkCancellation()
            guard failure.isRefusal || counts.attempts >= Self.attemptLimit else { throw failure }
            return ImportProblem(failure.reason)
        } catch {
            try Task.checkCancellation()
            return error as? ImportProblem
                ?? ImportProblem(FailureReason(Phrase(verbatim: "\(error)")))
        }
    }

    private func end(_ job: Job, _ state: Job.State, _ problem: ImportProblem?) async throws {
        let store: PortalStore = context.store
        let now: Timestamp = context.clock.now
        let refused: Int = try await store.job(job.id)?.counts.refused ?? 0
        let kind: NoticeKind =
            state != .done ? .importStopped : refused > 0 ? .importRefusedRows : .importDone
        var notice: Notice? = try await store.notice(kind, for: job.publicKey, at: now)
        notice?.amount = UInt64(refused)
        notice?.page = job.url
        if let own = notice?.account, own != job.account {
            notice?.client = job.account
            let names: AccountNames? = try? await context.client.names(of: [job.account])
            notice?.clientName = names?[job.account] ?? "\(job.account)"
        }
        try await store.end(job.id, state, problem: problem, notice: notice, at: now.rawValue)
        if state == .done { try? FileManager.default.removeItem(atPath: jobs.files.file(job.id)) }
        if refused > 0 { try await jobs.expireRefusals(of: job.account) }
    }
}
