import Client
import FairShares
import Foundation
import Intake
import Localization
import Logging
import PortalCore
import Primitives

/// Queries partners' databases for readings when they are due.
package struct PullDatabases: Routine {
    /// A failed query is repeated after this time, or at the source's own interval if that is less.
    private static let retrySeconds: UInt64 = 600

    /// A run lasts until its rows are recorded, which may wait for the account's other uploads.
    let schedule: Schedule = Schedule(
        "source", every: .seconds(2), atOnce: 64, timeLimit: .seconds(12 * 3_600))
    private let jobs: JobService

    private var context: PortalContext { jobs.context }

    package init(_ jobs: JobService) { self.jobs = jobs }

    func due(at now: Timestamp) async throws -> [String] {
        try await sources(dueAt: now).map(\.name)
    }

    func run(_ name: String, at now: Timestamp) async throws {
        guard let source = try await sources(dueAt: now).first(where: { $0.name == name }) else {
            return
        }
        var state: PartnerSource.State = try await context.store.state(ofSource: name)
        do {
            let job: Job? = try await record(source, since: state.since)
            state.note = job.map(note) ?? "nothing new"
            state.hasFailed = false
            state.jobWithRefusals = job.flatMap { $0.counts.refused > 0 ? $0.id : nil }
            state.since = now.rawValue
            state.next = now.rawValue + source.everySeconds
        } catch let failure as ClientFailure {
            try Task.checkCancellation()
            if !state.hasFailed { try await reportFailure(of: source, since: state.since) }
            state.note = "failed: \(failure)"
            state.hasFailed = true
            state.jobWithRefusals = nil
            state.next = context.clock.seconds + min(source.everySeconds, Self.retrySeconds)
            context.logger.warning("source", metadata: ["name": "\(name)", "error": "\(failure)"])
        }
        try await context.store.keep(state, ofSource: name)
    }

    private func sources(dueAt now: Timestamp) async throws -> [PartnerSource] {
        var due: [PartnerSource] = []
        for source in try PartnerSourceFile(folder: context.folder).load()
        where try await context.store.state(ofSource: source.name).next <= now.rawValue {
            due.append(source)
        }
        return due
    }

    /// - Parameter since: the last success, which identifies a run of failures.
    private func reportFailure(of source: PartnerSource, since: UInt64) async throws {
        try await context.store.write(notifying: [
            Notice(
                kind: .sourceFailed, account: source.account, source: "\(source.name) \(since)",
                time: context.clock.now, name: Phrase(value: .user(source.name)))
        ])
    }

    /// Records the new rows like an uploaded file; nil if there are none.
    private func record(_ source: PartnerSource, since: UInt64) async throws -> Job? {
        guard let key = try await context.keys.open(source) else {
            throw ClientFailure.refused("its key is no longer available; add it again")
        }
        let path = context.folder + "/source-" + source.name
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
        let id: Int64
        do {
            id = try await jobs.add(
                path, named: "from \(source.name)", .reads, for: source.account, key.publicKey,
                source.choices)
        } catch let full as ShareExceeded {
            throw ClientFailure.refused(full.description)
        }
        try await jobs.start(id, key, source.choices, replaces: false)
        return try await end(of: id)
    }

    private func end(of id: Int64) async throws -> Job {
        while true {
            guard let job = try await context.store.job(id) else { throw CancellationError() }
            switch job.state {
            case .preview, .waiting: try await Task.sleep(for: .milliseconds(200))
            case .stopped: throw ClientFailure.refused(job.problem?.description ?? "")
            case .done:
                let counts = job.counts
                if counts.recorded + counts.refused == 0 {
                    // Hourly files that said nothing new would hide the others.
                    try await context.store.forget(job: id)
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
