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

/// Handles a file that is compared with all readings that wait for the user's attestation.
struct WaitingComparisonPage: VisitorPage {
    /// The field by which a confirmation names the entries that it is about.
    static let fingerprintName = "entries"

    let visit: Visit
    let jobs: JobService
    let summaries: ReadSummaries
    let job: Job

    func page(_ values: FormValues, notice: HTML = .empty) async throws -> PortalAnswer {
        guard job.state == .preview else { return .redirect(.attestations) }
        let owner = try await OwnerFilter.load(values, client)
        let view = WaitingComparisonView(
            job: job, choices: ReadChoices(values, else: job.choices), owner: owner, notice: notice)
        do {
            return .page(view.page(try await compare(view.choices, owner)))
        } catch let problem as ImportProblem {
            return .page(view.page(unread: problem))
        } catch ClientFailure.refused(let reason) {
            return .page(view.page(unread: ImportProblem(reason)))
        }
    }

    /// Compares again before signing, since the request need not come from the page.
    func attest(_ values: FormValues) async throws -> PortalAnswer {
        guard job.state == .preview else { return .redirect(.attestations) }
        let owner = try await OwnerFilter.load(values, client)
        var tally = BulkTally()
        do {
            let found = try await compare(ReadChoices(values, else: job.choices), owner)
            guard found.fingerprint == values[Self.fingerprintName] else {
                throw ClientFailure.refused(
                    Phrase("The waiting readings have changed. Check the comparison again."))
            }
            let agreeing = Set(found.agreeing)
            let entries = try await WaitingEvidence(
                for: visitor.account, owner: owner.account, client
            ).entries.filter { agreeing.contains($0.entry.rawValue) }
            let key: String = "attest \(job.id) \(found.fingerprint) \(values["number"])"
            let request: OperationRequest = operation("attest-all", key: key, roles: .attesting)
            let earlier: [FinalReceipt]? = try await signer.run(set: request) { set in
                try await set.attest(entries, channel: .web) { verification, result in
                    tally.add(verification.entry, result)
                }
            }
            guard earlier == nil else { return try await page(values, notice: .doneBefore) }
            let notice = tally.notice(
                tr(
                    "You have attested {count} entry.",
                    plural: "You have attested {count} entries.",
                    count: tally.done))
            // The file may serve other owners, or the entries that are corrected next.
            guard owner.account == nil, found.disputedCount == 0, tally.done == found.agreeingCount
            else { return try await page(values, notice: notice) }
            try? FileManager.default.removeItem(atPath: jobs.files.file(job.id))
            try await store.end(job.id, .done, at: context.clock.seconds)
            return try await AttestationsPage(visit: visit, summaries: summaries).list(
                FormValues(), notice: notice)
        } catch is ImportProblem {
            return try await page(values)
        } catch ClientFailure.refused(let reason) {
            return try await page(values, notice: .notice(HTML(reason.phrase), .bad))
        }
    }

    private func compare(_ choices: ReadChoices, _ owner: OwnerFilter) async throws
        -> WaitingFindings
    {
        let path = jobs.files.file(job.id)
        return try await jobs.reader.waiting(
            UploadedFile(path: path, account: visitor.account, choices: choices), of: owner.account)
    }
}
