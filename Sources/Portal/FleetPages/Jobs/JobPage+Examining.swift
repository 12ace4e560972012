import Client
import Intake
import Ledger
import PortalCore
import PortalImports
import PortalKit
import Primitives
import Wire

/// Reads an uploaded file for its review.
extension JobPage {
    /// Records nothing on the ledger, but stores the clients and device names that the file has.
    func examine(_ file: UploadedFile, of job: Job) async throws -> UploadReviewModel {
        let content: UploadReviewModel.Content
        do {
            content = try await findings(in: file, of: job)
        } catch let problem as ImportProblem {
            content = try await unread(file, of: job, because: problem)
        }
        return UploadReviewModel(
            job: job, choices: file.choices, content: content, replaces: file.replaces,
            mayServeClients: !visitor.isClient && visitor.ownKind.maySponsor,
            deviceNames: try await jobs.context.store.suggestions(for: job.account))
    }

    private func findings(in file: UploadedFile, of job: Job) async throws
        -> UploadReviewModel.Content
    {
        if job.kind == .devices {
            let found: DeviceFindings = try await jobs.reader.devices(file)
            try await jobs.context.store.note(clients: found.owners.map(\.id), ofJob: job.id)
            return .devices(found)
        }
        let found: ReadingsFindings = try await jobs.reader.readings(file)
        try await jobs.context.store.note(clients: found.owners.map(\.id), ofJob: job.id)
        if found.counts[.unchecked] == nil { try await rememberDeviceNames(in: found) }
        return .readings(found)
    }

    /// The ledger has only hashes of the names, so the portal learns them from files.
    private func rememberDeviceNames(in found: ReadingsFindings) async throws {
        for (owner, devices) in Dictionary(grouping: found.devices, by: \.owner) {
            guard let owner else { continue }
            let names: [(hash: Digest, spelled: String)] = devices.compactMap { device in
                device.nameHash.flatMap { Digest(hex: $0) }.map { ($0, device.name) }
            }
            try await jobs.context.store.remember(names, of: owner)
        }
    }

    private func unread(_ file: UploadedFile, of job: Job, because problem: ImportProblem)
        async throws -> UploadReviewModel.Content
    {
        var problem: ImportProblem = problem
        let hasChoices: Bool = file.choices.mapping != ReadChoices() || file.choices.sheet != nil
        // The user's own choices may be at fault, and must stay open to change.
        if problem.remedy == nil, hasChoices { problem.remedy = .choose([]) }
        guard problem.remedy != nil else { return .unread(problem, nil) }
        let outline: ColumnOutline? = try await jobs.reader.outline(
            at: file.path, sheet: file.choices.sheet, for: job.account)
        return .unread(problem, outline)
    }
}
