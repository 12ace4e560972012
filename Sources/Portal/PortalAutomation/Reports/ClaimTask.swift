import Claims
package import Client
import Foundation
import Intake
import LedgerSchema
import Localization
package import PortalCore
import Primitives
import Wire
import Workflows

/// The step of a claim, as a child process carries it out.
package struct ClaimTask: ChildTask {
    let claim: StoredClaim
    /// The path of the operator's emission factors.
    let factors: String?
    /// For the claim's salt. The same upload gives the same claim, even after a restore.
    let secret: [UInt8]
    /// The user's key, only for redeeming. It travels through a pipe and is never stored.
    let seed: [UInt8]?
    let isFromToken: Bool

    package var processorSeconds: UInt64 { 3_600 }

    package func perform(in folder: String, _ client: NodeClient) async throws -> NoOutput {
        try await runStep(client)
        return NoOutput()
    }

    private func runStep(_ client: NodeClient) async throws {
        let folder: ClaimFolder = claim.folder
        let record: StoredClaim.Record = claim.record
        var steps: ClaimSteps = ClaimSteps(folder, claim.account, client)
        steps.standardFactors = try factors.map { try FactorTable(TableFile(path: $0)) }
        try takeUploads()
        guard record.step != .plan else {
            let notes: [Phrase] = try await steps.define(record.request, change(), secret: secret)
            _ = try await steps.plan(contributing: record.contribute, notes: notes)
            return
        }
        var warning: Phrase?
        if let key = seed.flatMap({ SigningKey(seed: $0) }) {
            warning = try await steps.redeem(
                folder.plan(),
                by: Signer(client: client, account: claim.account, keys: [key], path: ""),
                channel: isFromToken ? .api : .web)
        }
        _ = try await steps.report(to: folder.prefix + ClaimOperation.archive)
        if let warning { try folder.add(reportWarning: warning) }
    }

    private func change() throws -> ClaimChange {
        var change: ClaimChange = .init()
        if claim.hasUpload {
            change.upload = try .init(consumption(), at: claim.uploadPath, claim.record.choices)
        }
        change.isAnotherSite = claim.record.addsSites == true
        change.removedSites = claim.record.removedSites ?? []
        change.redeemsAgain = claim.record.redeemsAgain == true
        return change
    }

    private func consumption() throws -> ConsumptionFile {
        var options: ReadOptions = try claim.record.choices.options()
        options.year = claim.record.request.year
        let table: TableFile = try .init(path: claim.uploadPath)
        do {
            return try ConsumptionFile(
                table, options, country: claim.record.country.flatMap { CountryCode($0) })
        } catch {
            var problem: ImportProblem = error.problem
            problem.firstRows = try? ColumnOutline(table.forConsumption(options)).firstRows
            throw problem
        }
    }

    /// An invalid file is reported once, and does not block later steps.
    private func takeUploads() throws {
        for path in try claim.files("factors-") {
            defer { unlink(path) }
            do { try claim.folder.add(factors: [FactorTable(TableFile(path: path))]) } catch let
                error as IntakeError
            {
                throw ImportProblem(
                    Phrase("The emission factors cannot be read."), error.problem.phrase)
            }
        }
        for path in try claim.files("restates-") {
            defer { unlink(path) }
            try claim.folder.adopt(claimsAt: path, for: claim.record.request)
        }
    }
}
