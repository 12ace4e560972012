import Client
import FormData
import Foundation
import Intake
import Ledger
import Localization
import Markup
import PortalCore
import PortalImports
import PortalKit
import Primitives
import Wire

/// Handles a file that is compared with submitted readings. Only readings that agree are attested.
struct ComparisonPage: VisitorPage {
    let visit: Visit
    let jobs: JobService
    let summaries: ReadSummaries
    let job: Job
    let evidence: LogIndex

    private var back: PortalURL { Submission.path(evidence) }

    func page(_ values: FormValues) async throws -> PortalAnswer {
        guard job.state == .preview else { return .redirect(back) }
        let choices = ReadChoices(values, else: job.choices)
        let owner = try await client.get(.verification(evidence)).account
        let view = ComparisonView(
            job: job, evidence: evidence, choices: choices, isOwner: owner == visitor.account,
            query: values)
        do {
            let found = try await compare(choices, owner)
            return values["format"] == "csv"
                ? .file(Array(found.csv.utf8), name: "differences.csv") : .page(view.page(found))
        } catch let problem as ImportProblem {
            return .page(view.page(unread: problem))
        }
    }

    private func compare(_ choices: ReadChoices, _ owner: AccountID) async throws
        -> ComparisonFindings
    {
        try await jobs.reader.comparison(
            at: jobs.files.file(job.id), with: evidence, of: owner, choices,
            for: visitor.account)
    }

    /// Compares again before signing, since the request need not come from the page.
    func attest(_ values: FormValues) async throws -> PortalAnswer {
        guard job.state == .preview else { return .redirect(back) }
        let notice: HTML
        do {
            let choices = ReadChoices(values, else: job.choices)
            let reads = try await VerifiedReads(evidence, client)
            let compared = try await compare(choices, reads.owner)
            if reads.owner == visitor.account {
                guard compared.corrects else {
                    throw ClientFailure.refused(
                        Phrase("Your file makes no corrections to these readings."))
                }
                try await jobs.start(job.id, visitor.key, choices, replaces: false)
                return .redirect(.job(job.id))
            }
            let request: OperationRequest = operation(
                "attest", key: "attest \(job.id) \(values["number"])", roles: .attesting)
            _ = try await signer.run(request, channel: .web) { plan in
                guard compared.differences.isEmpty else {
                    throw ClientFailure.refused(
                        Phrase("The readings differ, so nothing was signed."))
                }
                reads.attest(in: plan)
            }
            try? FileManager.default.removeItem(atPath: jobs.files.file(job.id))
            try await store.end(job.id, .done, at: context.clock.seconds)
            notice = .done(tr("You have attested these readings."))
        } catch ClientFailure.refused(let reason) {
            notice = .notice(HTML(reason.phrase), .bad)
        } catch let problem as ImportProblem {
            notice = .notice(HTML(problem.phrase), .bad)
        }
        return try await AttestationsPage(visit: visit, summaries: summaries)
            .page(of: "\(evidence.rawValue)", notice: notice)
    }
}
