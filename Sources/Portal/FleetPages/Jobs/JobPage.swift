import Client
import FormData
import Foundation
import HTTPTypes
import Intake
import Localization
import Markup
import PortalCore
import PortalImports
import PortalKit
import Primitives

/// Handles the requests about one file: its review, confirmation, progress and downloads.
struct JobPage: VisitorPage {
    /// The field by which a confirmed review names its file's columns.
    static let signatureName = "layout"

    let visit: Visit
    let jobs: JobService
    let summaries: ReadSummaries

    func page(_ id: String, _ values: FormValues) async throws -> PortalAnswer {
        guard let job = try await job(id) else { return unknown }
        if let evidence = job.evidence {
            // A correction that the readings' owner has confirmed is a file like any other.
            let owner =
                job.state == .preview
                ? nil : try await client.get(.verification(evidence)).account
            if owner != visitor.account {
                return try await ComparisonPage(
                    visit: visit, jobs: jobs, summaries: summaries, job: job, evidence: evidence
                ).page(values)
            }
        }
        if job.kind == .comparison, job.evidence == nil {
            return try await WaitingComparisonPage(
                visit: visit, jobs: jobs, summaries: summaries, job: job
            )
            .page(values)
        }
        guard job.state == .preview else {
            return .page(
                JobView(
                    model: JobModel(
                        job: job, refusals: jobs.files.refusalSummary(job.id),
                        timeLeft: jobs.timeLeft(of: job),
                        pausingRecalls: job.counts.waiting > 0
                            ? try await client.pausingRecalls(of: job.account) : [])
                ).page)
        }
        return .page(UploadReviewView(model: try await review(job, values)).page)
    }

    /// A file that names no time zone is read in its devices' zone, even if an earlier file of
    /// other devices had another. The confirmation's hidden fields then name that zone, so the job
    /// records what was shown.
    private func review(_ job: Job, _ values: FormValues) async throws -> UploadReviewModel {
        var model: UploadReviewModel = try await examine(file(job, values), of: job)
        guard case .readings(let found) = model.content, let proposal = found.proposedZone,
            values.filled(ReadChoice.timeZone.rawValue) == nil
        else { return model }
        guard let zone = proposal.name, proposal.fitsReadings else {
            model.devicesZone = proposal
            return model
        }
        var choices: ReadChoices = model.choices
        choices.timeZone = zone
        let local: UploadedFile = .init(
            path: jobs.files.file(job.id), account: job.account, choices: choices,
            replaces: model.replaces)
        var localModel: UploadReviewModel = try await examine(local, of: job)
        localModel.assumedZone = zone
        return localModel
    }

    func download(_ list: ReviewExport.List, _ id: String, _ values: FormValues) async throws
        -> PortalAnswer
    {
        guard let job = try await job(id),
            list == .refused || job.kind == .reads && job.state == .preview
        else { return unknown }
        let export = ReviewExport(list: list, path: jobs.files.temporary())
        defer { try? FileManager.default.removeItem(atPath: export.path) }
        do {
            switch (job.state, job.kind) {
            case (.preview, .reads):
                _ = try await jobs.reader.readings(file(job, values), export: export)
            case (.preview, .devices):
                _ = try await jobs.reader.devices(file(job, values), export: export)
            default: break
            }
        } catch is ImportProblem {
            return .redirect(job.url)
        }
        let path = job.state == .preview ? export.path : jobs.files.refusals(job.id)
        guard let bytes = try? KeyFile.readFile(path, limit: 2 * UploadFiles.byteLimit) else {
            return unknown
        }
        return .file(bytes, name: "\(list.rawValue)-\(job.id).csv")
    }

    func start(_ id: String, _ values: FormValues) async throws -> PortalAnswer {
        guard let job = try await job(id) else { return unknown }
        if values["do"] == "forget" {
            guard job.state != .waiting else { return .redirect(job.url) }
            try await jobs.discard(job.id)
            return .redirect(job.menu)
        }
        if let evidence = job.evidence {
            return try await ComparisonPage(
                visit: visit, jobs: jobs, summaries: summaries, job: job, evidence: evidence
            ).attest(values)
        }
        if job.kind == .comparison {
            return try await WaitingComparisonPage(
                visit: visit, jobs: jobs, summaries: summaries, job: job
            )
            .attest(values)
        }
        let file = file(job, values)
        if let page = try await changedPreview(
            of: job, file, seen: values.filled(ConfirmationPage.previewName))
        {
            return page
        }
        if job.kind == .reads, job.state == .preview,
            let signature = Digest(hex: values[Self.signatureName])
        {
            try await store.remember(
                file.choices, forColumns: signature.hex, of: job.account)
        }
        try await jobs.start(job.id, visitor.key, file.choices, replaces: file.replaces)
        return .redirect(job.url)
    }

    /// Nil if the file would still give the figures that its user has seen.
    private func changedPreview(of job: Job, _ file: UploadedFile, seen: String?) async throws
        -> PortalAnswer?
    {
        guard let seen, job.state == .preview else { return nil }
        // These are chosen with the confirmation, after the preview.
        var choices: ReadChoices = file.choices
        choices.usesAllowance = job.choices.usesAllowance
        choices.acceptsDoubts = nil
        let shown: UploadedFile = .init(
            path: jobs.files.file(job.id), account: job.account, choices: choices,
            replaces: file.replaces && job.kind == .reads)
        let model: UploadReviewModel = try await examine(shown, of: job)
        // After a double click, the change is the job's own work.
        guard ![seen, ""].contains(model.figures), try await store.job(job.id)?.state == .preview
        else { return nil }
        return .page(UploadReviewView(model: model, notice: ConfirmationPage.changeNotice).page)
    }

    private func job(_ id: String) async throws -> Job? {
        guard let number = Int64(id), let job = try await store.job(number),
            job.account == visitor.account, job.isOpen(to: visitor.roles)
        else { return nil }
        // A suspended aggregator's own files hold its clients' data too.
        if !visitor.mayActForClients, try await store.mentionsClients(job: job.id) { return nil }
        // A delegation does not extend to the clients of the account that gave it.
        return visitor.isClient && job.choices.servesClients == true ? nil : job
    }

    private func file(_ job: Job, _ values: FormValues) -> UploadedFile {
        var choices = ReadChoices(values, else: job.choices)
        if visitor.isClient { choices.servesClients = nil }
        choices.languageCode = Language.current.code
        // The preview of devices shows their doubts and changes together, and asks once.
        choices.acceptsDoubts = job.kind == .devices && values["replace"] == "yes" ? true : nil
        return UploadedFile(
            path: jobs.files.file(job.id), account: job.account, choices: choices,
            replaces: values["replace"] == "yes")
    }

    private var unknown: PortalAnswer {
        .page(
            .problem(
                Phrase("No such file"),
                tr("It was deleted or has expired, or belongs to another account or role."),
                .notFound))
    }
}
