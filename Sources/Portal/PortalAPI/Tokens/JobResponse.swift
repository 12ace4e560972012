import Client
import HTTPTypes
import Intake
import Ledger
import PortalImports
import Primitives

/// The progress or the result of an upload.
struct JobResponse: TokenResponse {
    private let job: Job
    private let refusals: [RefusedRow]
    private let hasRefusedRows: Bool
    private let devices: [NumberedDevice]?

    static func path(_ id: some CustomStringConvertible) -> String { "/v1/jobs/\(id)" }
    static func refusedRowsPath(_ id: some CustomStringConvertible) -> String {
        path(id) + "/refused.csv"
    }

    /// - Throws: if the file was refused as a whole.
    init(_ job: Job, files: UploadFiles) throws(TokenProblem) {
        if job.state == .stopped, job.counts == Job.Counts() {
            throw TokenProblem(.unprocessableContent, job.problem?.parameterText ?? "")
        }
        self.job = job
        devices = job.state == .done ? files.devices(ofJob: job.id) : nil
        hasRefusedRows = job.state != .waiting && FileStatus(path: files.refusals(job.id)) != nil
        refusals = hasRefusedRows ? files.refusedRows(job.id) : []
    }

    var status: HTTPResponse.Status { job.state == .waiting ? .accepted : .ok }
    var location: String? { JobResponse.path(job.id) }

    var json: CanonicalJSON {
        let state: CanonicalJSON =
            switch job.state {
            case .preview, .waiting: "working"
            case .done: "done"
            case .stopped: "stopped"
            }

        var members: [String: CanonicalJSON] = [
            "id": .integer(job.id), "job": .string(JobResponse.path(job.id)), "state": state,
            "recorded": .integer(Int64(job.counts.recorded)),
            "known": .integer(Int64(job.counts.known)),
            "refused": .integer(Int64(job.counts.refused)),
            "refusals": .array(refusals.map(\.json)),
            "refusedRows": hasRefusedRows ? .string(JobResponse.refusedRowsPath(job.id)) : .null,
            "reason": job.problem.map { .string($0.parameterText) } ?? .null,
        ]
        if job.counts.waiting > 0 { members["waiting"] = .integer(Int64(job.counts.waiting)) }
        if job.counts.declaredWattHours > 0 {
            members["declaredWattHours"] = .unsigned(job.counts.declaredWattHours)
        }
        members["devices"] = devices.map { .array($0.map(\.json)) }
        members["result"] = job.result.map { .object($0.members) }
        return .object(members)
    }
}

extension RefusedRow {
    var json: CanonicalJSON {
        [
            "line": .integer(Int64(line)), "device": device.map { .string($0) } ?? .null,
            "refusal": code.map { .integer(Int64($0.rawValue)) } ?? .null,
            "reason": .string(problem.parameterText),
        ]
    }
}
