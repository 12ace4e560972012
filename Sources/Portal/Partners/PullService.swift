import Client
import Foundation
import Intake
import Localization
package import Logging
import Primitives
import ServiceLifecycle
import Synchronization

/// Asks partners' databases for readings when their time has come.
package final class PullService: Service {
    private static let pause = Duration.seconds(2)
    /// One that failed is asked again after so long, or sooner if it is asked more often.
    private static let retrySeconds: UInt64 = 600

    private let authenticator: Authenticator
    private let jobs: JobService
    private let file: PartnerSourceFile
    private let logger: Logger
    private let working = Mutex<Set<String>>([])

    package init(_ authenticator: Authenticator, jobs: JobService, logger: Logger) {
        self.authenticator = authenticator
        self.jobs = jobs
        self.logger = logger
        file = PartnerSourceFile(folder: jobs.folder)
    }

    package func run() async throws {
        await cancelWhenGracefulShutdown {
            await withDiscardingTaskGroup { group in
                while !Task.isCancelled {
                    do {
                        for source in try await self.due() {
                            group.addTask { await self.pull(source) }
                        }
                    } catch {
                        self.logger.error("sources", metadata: ["error": "\(error)"])
                    }
                    try? await Task.sleep(for: PullService.pause)
                }
                group.cancelAll()
            }
        }
    }

    /// Those whose time has come, and that are not being asked already.
    private func due() async throws -> [PartnerSource] {
        var found: [PartnerSource] = []
        for source in try file.load() {
            guard
                try await authenticator.store.state(ofSource: source.name).next
                    <= SystemClock.seconds,
                working.withLock({ $0.insert(source.name).inserted })
            else { continue }
            found.append(source)
        }
        return found
    }

    /// - Parameter since: the last success, which identifies a run of failures.
    private func reportFailure(of source: PartnerSource, since: UInt64) async throws {
        try await authenticator.store.write(notifying: [
            Notice(
                kind: .sourceFailed, account: source.account, source: "\(source.name) \(since)",
                time: SystemClock.now, name: Phrase(value: .user(source.name)))
        ])
    }

    private func pull(_ source: PartnerSource) async {
        defer { _ = working.withLock { $0.remove(source.name) } }
        do {
            try await jobs.node.waitUntilCaughtUp()
            var state = try await authenticator.store.state(ofSource: source.name)
            let begun = SystemClock.seconds
            do {
                let job = try await record(source, since: state.since)
                (state.note, state.hasFailed) = (job.map(note) ?? "nothing new", false)
                state.jobWithRefusals = job.flatMap { $0.counts.refused > 0 ? $0.id : nil }
                (state.since, state.next) = (begun, begun + source.everySeconds)
            } catch let failure as ClientFailure {
                try Task.checkCancellation()
                if !state.hasFailed { try await reportFailure(of: source, since: state.since) }
                state.note = "failed: \(failure)"
                (state.hasFailed, state.jobWithRefusals) = (true, nil)
                state.next =
                    SystemClock.seconds + min(source.everySeconds, PullService.retrySeconds)
                logger.warning(
                    "source",
                    metadata: ["name": "\(source.name)", "error": "\(failure)"])
            }
            try await authenticator.store.keep(state, ofSource: source.name)
        } catch {
            if !Task.isCancelled {
                logger.error(
                    "source", metadata: ["name": "\(source.name)", "error": "\(error)"])
            }
        }
    }

    /// Records the new rows like an uploaded file; nil if there are none.
    private func record(_ source: PartnerSource, since: UInt64) async throws -> Job? {
        let path = jobs.folder + "/source-" + source.name
        defer { try? FileManager.default.removeItem(atPath: path) }
        let answer = try await PartnerAnswer(
            of: source.command, in: source.folder,
            since: Timestamp(since - min(since, source.lateSeconds)), to: path)
        guard try !answer.hasHeaderAlone() else { return nil }
        do {
            // An answer that is no table of readings must not leave a job behind at every retry.
            try await jobs.reader.validate(
                UploadedFile(path: path, account: source.account, choices: source.choices))
        } catch let problem as ImportProblem {
            throw ClientFailure.failed(problem.phrase)
        }
        guard let key = authenticator.signingKey(of: source) else {
            throw ClientFailure.refused("its key is no longer available; add it again")
        }
        let id: Int64
        do {
            id = try await jobs.add(
                path, named: "from \(source.name)", .reads, for: source.account, key.publicKey,
                source.choices)
        } catch let full as UploadQuota.Exceeded {
            throw ClientFailure.refused(full.description)
        }
        try await jobs.start(id, key, source.choices, replaces: false)
        return try await end(of: id)
    }

    private func end(of id: Int64) async throws -> Job {
        while true {
            guard let job = try await authenticator.store.job(id) else { throw CancellationError() }
            switch job.state {
            case .preview, .waiting: try await Task.sleep(for: .milliseconds(200))
            case .stopped: throw ClientFailure.refused(job.problem?.description ?? "")
            case .done:
                let counts = job.counts
                if counts.recorded + counts.refused == 0 {
                    // Hourly files that said nothing new would hide the others.
                    try await authenticator.store.forget(job: id)
                }
                return job
            }
        }
    }

    private func note(_ job: Job) -> String {
        let counts = job.counts
        let note = "\(counts.recorded) recorded, \(counts.known) known, \(counts.refused) refused"
        guard counts.refused > 0 else { return note }
        return note + "; the reasons are in \(jobs.files.refusals(job.id))"
            + " and in the portal at \(job.url)"
    }
}
