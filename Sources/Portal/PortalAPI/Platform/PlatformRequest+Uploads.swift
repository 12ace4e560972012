import Client
import HTTPTypes
import Intake
import LedgerSchema
import PortalCore
import PortalImports
import Primitives

extension PlatformRequest {
    private static let uploadsPerPage: Int = 20

    func upload() async throws -> PlatformJSON {
        let type: String = query["bulkuploadtype"] ?? body.json.fields["bulkUploadType"] ?? ""
        guard let kind: Job.Kind = ["devices": .devices, "reads": .reads][type.lowercased()] else {
            throw query.problem("bulkUploadType", "must be Devices or Reads")
        }
        _ = try await signer(kind.roles, for: account)
        guard let (path, name) = body.upload else { throw query.problem("file", "no file") }
        let acceptsDoubts: Bool = try kind == .devices && query.flag("acceptdoubts")
        let id: Int64 = try await service.jobs.add(
            path, named: name, kind, for: account, caller.key.publicKey, ReadChoices())
        try await store.markAsPlatformJob(id)
        try await service.jobs.start(id, caller.key, ReadChoices(), replaces: acceptsDoubts)
        return try await json(of: [job(UInt64(id))])[0]
    }

    func uploads() async throws -> PlatformJSON {
        let page: PlatformPage = try PlatformPage(query, usualSize: Self.uploadsPerPage)
        let accounts: [AccountID] = try await chain.read { try $0.accounts(in: scope) }
        let (jobs, total) = try await store.platformJobs(
            of: roles(for: Set(accounts)), rows: page.rows)
        return page.json("bulkUploadJobs", try await json(of: jobs), total: total)
    }

    func uploadLog() async throws -> PlatformJSON {
        let job: Job = try await job()
        let rows: [PlatformJSON] = service.jobs.files.refusedRows(job.id).map { row in
            [
                "rowNumber": .number(row.line), "externalId": .text(row.device),
                "column": .text(row.column), "refusal": .number(row.number),
                "message": .string(row.problem.platformText),
            ]
        }
        let stop: [PlatformJSON] = job.problem.map { [["message": .string($0.platformText)]] } ?? []
        return try await json(of: [job])[0].adding([
            "details": .array(stop + rows), "refused": .number(job.counts.refused),
            "recorded": .number(job.counts.recorded + job.counts.known),
            "refusedRows": .text(rows.isEmpty ? nil : JobResponse.refusedRowsPath(job.id)),
        ])
    }

    /// The number of the record whose id or UUID is in the path.
    var number: UInt64? {
        UInt64(decimal: name).flatMap(PlatformID.number)
            ?? PlatformID.number(inUUID: name, network: chain.network)
    }

    /// The upload in the path.
    func job() async throws -> Job { try await job(number ?? 0) }

    private func job(_ id: UInt64) async throws -> Job {
        guard let job = try await store.job(Int64(clamping: id)),
            try await store.isPlatformJob(job.id),
            try await may(job.kind.roles, for: job.account)
        else { throw PlatformError(.notFound, "There is no such upload.") }
        return job
    }

    func json(of jobs: [Job]) async throws -> [PlatformJSON] {
        let owners: [AccountID: UInt64] = try await store.platformIDs(of: Set(jobs.map(\.account)))
        return jobs.map { job in
            let uuid: PlatformJSON = .string(
                PlatformID.uuid(UInt64(job.id), network: chain.network))
            let hasNothing: Bool =
                job.counts.refused > 0 && job.counts.recorded + job.counts.known == 0
            return [
                "id": uuid, "bulkUploadId": uuid,
                "jobId": .number(PlatformID.offset + UInt64(job.id)),
                "organizationId": .number(owners[job.account]),
                "type": job.kind == .devices ? "Devices" : "Reads",
                "status": job.state == .waiting
                    ? "InProgress" : job.state == .done && !hasNothing ? "Completed" : "Failed",
                "createdAt": .time(Timestamp(job.made)),
            ]
        }
    }
}
