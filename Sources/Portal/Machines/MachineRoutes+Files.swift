import Client
import Crypto
import Foundation
import HTTPTypes
import Hummingbird
import Intake
import NIOCore
import Primitives

/// Files of devices and readings that programs send.
extension MachineRoutes {
    private static let jsonLimit = 16 * 1_024 * 1_024
    /// How long a response waits for a file to be recorded. After that the client polls.
    private static let patience: Duration = .seconds(10)

    /// Records a table in the same way as one that a person uploads.
    func file(
        _ kind: Job.Kind, _ account: AccountID, _ machine: Machine, _ request: Request
    ) async throws -> MachineAnswer {
        let query = FormValues(encoded: request.uri.query ?? "")
        let known = (kind == .reads ? ReadChoices.names : [ReadChoices.clientsName]) + ["replace"]
        if let other = query.filled.first(where: { !known.contains($0.name) }) {
            throw MachineAnswer.problem(
                .badRequest, "\(other.name) must be one of \(known.joined(separator: ", ")).")
        }
        let upload = routes.jobs.files.temporary()
        defer { try? FileManager.default.removeItem(atPath: upload) }
        let content = try await receive(request, to: upload, for: account)
        let path = try await once(request, machine, content) {
            let choices = ReadChoices(query, else: ReadChoices())
            let id = try await routes.jobs.add(
                upload, named: "by a program", kind, for: account, machine.key.publicKey, choices)
            try await routes.jobs.start(
                id, machine.key, choices, replaces: query["replace"] == "yes")
            return "/v1/jobs/\(id)"
        }
        let id = path.split(separator: "/").last.map(String.init)
        let end = ContinuousClock.now + MachineRoutes.patience
        while true {
            let job = try await job(id, machine)
            guard job.state == .waiting, ContinuousClock.now < end else {
                return try state(of: job)
            }
            try await Task.sleep(for: .milliseconds(20))
        }
    }

    /// Writes the body to a file, JSON as a table.
    ///
    /// - Returns: the hash of the file.
    private func receive(
        _ request: Request, to path: String, for account: AccountID
    ) async throws -> [UInt8] {
        let isJSON = request.headers[.contentType]?.lowercased().contains("json") ?? false
        let handle = try UploadFiles.create(path)
        defer { try? handle.close() }
        var (size, hash) = (0, SHA256())
        for try await buffer in request.body {
            size += buffer.readableBytes
            guard size <= (isJSON ? MachineRoutes.jsonLimit : Upload.byteLimit) else {
                throw MachineAnswer.problem(
                    .contentTooLarge,
                    isJSON
                        ? "JSON can be at most 16 MB. Send larger tables as CSV."
                        : "A file can be at most 100 MB.")
            }
            hash.update(data: buffer.readableBytesView)
            try handle.write(contentsOf: buffer.readableBytesView)
        }
        guard isJSON else {
            guard size > 0 else { throw MachineAnswer.problem(.badRequest, "The body is empty.") }
            return Array(hash.finalize())
        }
        do {
            return try await routes.jobs.reader.convertJSON(at: path, size: size, for: account)
        } catch let problem as ImportProblem {
            throw MachineAnswer.problem(.badRequest, problem.description)
        }
    }

    func job(_ id: String?, _ machine: Machine) async throws -> Job {
        guard let number = id.flatMap({ Int64($0) }), let job = try await routes.store.job(number),
            job.publicKey == machine.key.publicKey
        else { throw MachineAnswer.problem(.notFound, "This token has no such job.") }
        return job
    }

    func state(of job: Job) throws -> MachineAnswer {
        let path = "/v1/jobs/\(job.id)"
        let hasRows = FileManager.default.fileExists(atPath: routes.jobs.files.refusals(job.id))
        let isOver = job.state != .waiting
        if job.state == .stopped, job.counts == Job.Counts() {
            let reason = job.problem?.parameterText ?? ""
            throw MachineAnswer.problem(.unprocessableContent, reason)
        }
        let states: [Job.State: CanonicalJSON] = [.done: "done", .stopped: "stopped"]
        return MachineAnswer(
            isOver ? .ok : .accepted,
            [
                "job": .string(path), "state": states[job.state] ?? "working",
                "recorded": .integer(Int64(job.counts.recorded)),
                "known": .integer(Int64(job.counts.known)),
                "refused": .integer(Int64(job.counts.refused)),
                "refusedRows": isOver && hasRows ? .string(path + "/refused.csv") : .null,
                "reason": job.problem.map { .string($0.parameterText) } ?? .null,
            ], location: path)
    }
}
