import Claims
import Client
import FormData
import Intake
import Ledger
import LedgerSchema
import Localization
import Markup
package import PortalAutomation
package import PortalCore
package import PortalKit
import Primitives
import Workflows

/// Handles claims, from the upload of consumption to the report.
package struct ClaimsPage: VisitorPage {
    package let visit: Visit
    let service: ClaimService

    package init(visit: Visit, service: ClaimService) {
        self.visit = visit
        self.service = service
    }

    func list(_ form: FormState) async throws -> PortalAnswer {
        try require(.trading)
        try await service.recoverClaims(of: visitor.account, key: visitor.key)
        return .page(
            ClaimsView(
                claims: try service.all(of: visitor.account), name: visitor.accountName,
                hasFactors: service.hasFactors, form: form, now: context.clock.now,
                outdated: try await Set(
                    checkedReports().filter(\.standing.needsRenewal).map(\.claim.id))
            ).page)
    }

    /// The user's reports as they stand today.
    func checkedReports() async throws -> [CheckedReport] {
        let stored: [StoredClaim] = try service.all(of: visitor.account).map(\.claim).filter(
            \.hasReport)
        guard visitor.roles.contains(.trading), !stored.isEmpty else { return [] }
        let all: [V1.Redemption] = try await client.all(.redemptions(account: visitor.account))
        return try stored.compactMap { try CheckedReport($0, among: all) }
    }

    /// The reports that count recalled or frozen energy.
    package func outdatedReports() async throws -> [(beneficiary: String, path: PortalURL)] {
        try await checkedReports().filter { $0.standing.recalled + $0.standing.void > 0 }
            .map { ($0.claim.record.request.beneficiary, $0.claim.path.with("show", "report")) }
    }

    func page(_ id: String, _ form: FormState) async throws -> PortalAnswer {
        try require(.trading)
        let (claim, stage) = try service.find(id, of: visitor.account)
        if let file = form.values.filled("file") { return .download(try claim.download(file)) }
        let forms: ClaimForms = ClaimForms(claim: claim, form: form)
        if stage == .reported || form.values["show"] == "report",
            let report: ClaimReport = try claim.folder.load(ReportFiles.report)
        {
            let redeemed: [V1.Redemption] = try await report.redemptions(
                of: visitor.account, client)
            let standing: TodaysStanding = try .init(report, redeemed, in: claim.folder)
            let warnings: [Phrase] =
                try await replacement(of: report) + warnings(about: standing)
                + claim.folder.reportWarnings()
            return .page(
                ClaimReportView(
                    report: report, warnings: warnings, isOutdated: standing.needsRenewal,
                    inspections: try await ReportInspections(redeemed, client), forms: forms,
                    irecs: try await IRECNumbers(report, redeemed, client).runs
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
                    try await service.delete(
                        service.find(sent.values["claim"], of: visitor.account).claim,
                        key: visitor.key)
                }
                return .redirect(.reports)
            }
            try await service.recoverClaims(of: visitor.account, key: visitor.key)
            let form: ClaimForm = try ClaimForm(step, sent, of: visitor.account, service)
            try await service.start(
                form.claim, key: visitor.key, isFromToken: false, store: form.store)
            let claim: StoredClaim = try service.find(form.claim.id, of: visitor.account).claim
            // A first upload that raises no question returns to its form, which has the year.
            guard sent.values["claim"].isEmpty, let problem = claim.record.problem,
                problem.answers.isEmpty, try claim.files(ReportFiles.claim).isEmpty
            else { return .redirect(claim.path) }
            try await service.delete(claim, key: visitor.key)
            state.problems[""] =
                Phrase(sentences: [problem.phrase, Phrase("Choose your files again.")]).localized
        } catch let invalid as ClaimForm.Invalid {
            state.problems = invalid.problems
        } catch ClientFailure.refused(let reason) {
            state.problems[""] = reason.localized
        }
        state.notice = state.alert("")
        guard let id = sent.values.filled("claim") else { return try await list(state) }
        return try await page(id, state)
    }

    /// The warnings if recalls, corrections or suspensions have hit energy of the report since it
    /// was made.
    private func warnings(about standing: TodaysStanding) -> [Phrase] {
        let recalled = Phrase(
            """
            This report is out of date: {amount} kWh of it are recalled. Plan it again to \
            redeem their replacements.
            """, ["amount": standing.recalled])
        let doubted = Phrase(
            """
            This report is out of date: {amount} kWh of it are doubted. Make it again to leave \
            them out, or wait until the doubt ends.
            """, ["amount": standing.doubted])
        var warnings: [Phrase] = []
        if standing.void + standing.questioned + standing.replaced > 0 {
            warnings.append(standing.sentence)
        }
        if standing.recalled > 0 { warnings.append(recalled) }
        if standing.doubted > 0 { warnings.append(doubted) }
        return warnings
    }

    /// A warning if the report has been restated, here or elsewhere.
    private func replacement(of report: ClaimReport) async throws -> [Phrase] {
        guard let entry = report.redemptions.first(where: \.bound)?.entry,
            let all = try await client.find(.redemption(LogIndex(entry)))?.restatements,
            let own = all.first(where: { $0.claim.hex == report.claim })
        else { return [] }
        return [
            Phrase(
                "This report is no longer current: claim {successor} replaced it on {day}.",
                ["successor": own.successor.hex, "day": CivilDay(own.time)])
        ]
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
        if deletes {
            return ConfirmationPage.page(
                loss, values, to: claim.path, tr("Delete this report"), place: .reports,
                back: claim.path, isGrave: true)
        }
        let plan: ClaimPlan = try claim.folder.plan()
        return ConfirmationPage.page(
            .sentences([HTML(plan.question), plan.lostSites.map { HTML($0) } ?? .empty]), values,
            to: claim.path, plan.kilowattHours > 0 ? tr("Yes, redeem") : tr("Yes, record"),
            place: .reports, back: claim.path, isGrave: false)
    }
}
