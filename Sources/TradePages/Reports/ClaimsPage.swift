import Catalogue
import Claims
import Client
import Custody
import FormData
import Intake
import Ledger
import Localization
import Markup
import PortalKit
import Primitives
import Routines
import Workflows

/// Handles claims, from the upload of consumption to the report.
struct ClaimsPage: VisitorPage {
    let visit: Visit
    let service: ClaimService

    func list(_ form: FormState) throws -> PortalAnswer {
        try require(.trading)
        return .page(
            ClaimsView(
                claims: try service.all(of: visitor.account), name: visitor.accountName,
                hasFactors: service.hasFactors, form: form, now: context.clock.now
            ).page)
    }

    func page(_ id: String, _ form: FormState) throws -> PortalAnswer {
        try require(.trading)
        let (claim, stage) = try service.find(id, of: visitor.account)
        if let file = form.values.filled("file") { return .download(try claim.download(file)) }
        let forms: ClaimForms = ClaimForms(claim: claim, form: form)
        if stage == .reported || form.values["show"] == "report",
            let report: ClaimReport = try claim.folder.load(ReportFiles.report)
        {
            return .page(
                ClaimReportView(
                    report: report, warnings: try claim.folder.reportWarnings(), forms: forms
                ).page)
        }
        return .page(ClaimPlanView(stage: stage, plan: try claim.plan(), forms: forms).page)
    }

    func change(_ sent: FileForm) async throws -> PortalAnswer {
        try require(.trading)
        var state: FormState = FormState(values: sent.values)
        do {
            if let question = try confirmation(sent.values) { return question }
            guard let step = ClaimOperation(rawValue: sent.values["do"]) else {
                if sent.values["do"] == "delete" {
                    try service.delete(
                        service.find(sent.values["claim"], of: visitor.account).claim)
                }
                return .redirect(.reports)
            }
            let form: ClaimForm = try ClaimForm(step, sent, of: visitor.account, service)
            try await service.start(
                form.claim, key: visitor.key, isFromToken: false, store: form.store)
            let claim: StoredClaim = try service.find(form.claim.id, of: visitor.account).claim
            // A first upload that raises no question returns to its form, which has the year.
            guard sent.values["claim"].isEmpty, let problem = claim.record.problem,
                problem.answers.isEmpty, try claim.files(ReportFiles.claim).isEmpty
            else { return .redirect(claim.path) }
            try service.delete(claim)
            state.problems[""] =
                Phrase(sentences: [problem.phrase, Phrase("Choose your files again.")]).localized
        } catch let invalid as ClaimForm.Invalid {
            state.problems = invalid.problems
        } catch ClientFailure.refused(let reason) {
            state.problems[""] = reason.localized
        }
        state.notice = state.alert("")
        return try sent.values.filled("claim").map { try page($0, state) } ?? list(state)
    }

    private func confirmation(_ values: FormValues) throws -> PortalAnswer? {
        let deletes: Bool = values["do"] == "delete"
        guard deletes || values["do"] == ClaimOperation.redeem.rawValue,
            !ConfirmationPage.isConfirmed(values)
        else { return nil }
        let claim: StoredClaim = try service.find(values["claim"], of: visitor.account).claim
        let loss: HTML = tr(
            """
            The consumption and the report will be deleted from this portal. Redemptions remain, \
            but a later report can count them only if you keep the auditor’s pack.
            """
        )
        return ConfirmationPage.page(
            deletes ? loss : HTML(try claim.folder.plan().question), values, to: claim.path,
            deletes ? tr("Delete this report") : tr("Yes, redeem"),
            place: .reports, back: claim.path, isGrave: deletes)
    }
}
