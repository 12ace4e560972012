import Claims
import Intake
import LedgerSchema
import Localization
import Markup
import PortalAutomation
import PortalCore
import PortalKit
import Primitives
import Workflows

/// A claim before its report: the progress of a step, its problem, or the coverage and the gap.
struct ClaimPlanView {
    let stage: ClaimService.Stage
    let plan: ClaimPlan?
    let forms: ClaimForms

    private var claim: StoredClaim { forms.claim }

    var page: PortalPage {
        let current: Int = claim.record.step != .plan ? 2 : plan == nil ? 0 : 1
        let body: HTML =
            stage == .working
            ? progress : stage == .planned ? plan.map(coverage) ?? stopped : stopped
        let earlier: HTML =
            claim.hasReport
            ? .paragraph(.link(claim.path.with("show", "report"), tr("Show the latest report")))
            : .empty
        var page: PortalPage = PortalPage(
            Phrase("Coverage and gap"), menu: .reports, subtitle: claim.subtitle,
            actions: .steps(
                [tr("Consumption"), tr("Coverage"), tr("Redeem and report")], current: current),
            hasProblems: forms.form.hasProblems, body: forms.form.notice + earlier + body)
        if stage == .working { page.refresh = 3 }
        return page
    }

    private var progress: HTML {
        let work: HTML =
            claim.record.step == .plan
            ? tr("The best certificates are being chosen.")
            : tr("The redemptions and their proofs are being prepared.")
        return .notice(
            .sentences([work, tr("This can take some minutes, and continues if you leave.")]),
            .waiting)
    }

    private var stopped: HTML {
        let step: ClaimOperation = claim.record.step
        let problem: ImportProblem? = claim.record.problem
        let notice: HTML =
            problem.map { .notice(HTML($0.phrase), .bad) }
            ?? .notice(
                tr("This step was interrupted. You can continue it: nothing is redeemed twice."),
                .waiting)
        if step == .plan, let problem {
            let reading: HTML = .card(tr("How should it be read?"), forms.reading(problem.answers))
            return notice + (claim.hasUpload ? reading : .empty) + .firstRows(problem.firstRows)
                + forms.changes(isOpen: true)
        }
        let again: HTML =
            step == .plan
            ? .empty : forms.button(.plan, tr("Plan again"), isPrimary: problem != nil)
        return notice
            + .row(
                forms.button(step, tr("Continue"), plan: plan, isPrimary: problem == nil) + again)
            + forms.changes()
    }

    private func coverage(_ plan: ClaimPlan) -> HTML {
        let figures: ClaimFigures = ClaimFigures(report: plan.forecast, isForecast: true)
        let reading: HTML = .folded(
            tr("How should it be read?"), isOpen: forms.form.problems["country"] != nil,
            forms.reading([]))
        let parts: [HTML] = [
            figures.headline, decision(plan), figures.byMarket,
            "\(zip(plan.markets, plan.forecast.markets).map { gap($0, $1, plan) })",
            figures.emissions, figures.gaps, .note(.sentences(plan.notes.map { HTML($0) })),
            forms.changes(
                outside: plan.outsidePolicy,
                more: (claim.hasUpload ? reading : .empty) + forms.removal(from: plan.forecast)),
        ]
        return "\(parts)"
    }

    private static var otherUses: HTML {
        tr(
            """
            Certificates must fit the market and the time of your consumption. You can add others \
            as a contribution below, or <a>redeem them without a report</a>.
            """, link: .certificates)
    }

    private func decision(_ plan: ClaimPlan) -> HTML {
        let next: HTML =
            plan.kilowattHours > 0
            ? forms.button(
                .redeem, tr("Redeem {amount} kWh", ["amount": plan.kilowattHours]), plan: plan)
            : plan.recording != nil
                ? forms.button(.redeem, tr("Record the claim and make the report"), plan: plan)
                : plan.forecast.redemptions.isEmpty
                    ? .empty : forms.button(.report, tr("Make the report"))
        let lead: HTML =
            plan.kilowattHours > 0
            ? tr("These figures apply once you redeem the chosen certificates.")
            : plan.forecast.total.gap > 0
                ? .sentences([
                    tr("You hold no more certificates that fit. Buy some, and plan again."),
                    Self.otherUses,
                ])
                : tr("There is nothing more to redeem.")
        return .card(
            tr("Next step"),
            .paragraph(
                lead,
                plan.kilowattHours > 0 && plan.forecast.total.gap > 0
                    ? tr("After buying more, plan again.") : .empty)
                + ClaimFigures.list((plan.effects + plan.warnings).map { HTML($0) })
                + .row(next + forms.button(.plan, tr("Plan again"), isPrimary: false)))
    }

    private func gap(_ market: ClaimPlan.Market, _ result: ClaimReport.Market, _ plan: ClaimPlan)
        -> HTML
    {
        let shares: KeyValuePairs<String, any SentenceArgument> = [
            "score": HTML.share(result.figures.share(market.score.matched)),
            "bound": HTML.share(result.figures.share(market.score.bound)),
        ]
        let score: HTML =
            market.score.byHour
            ? tr(
                """
                The selection matches {score} by the hour. All your certificates together would \
                match {bound}.
                """,
                shares)
            : tr(
                """
                The selection matches {score} by the month. All your certificates together would \
                match {bound}.
                """,
                shares)
        let search: HTML = .linkButton(
            MarketSearch.url(PortalURL.market.text, plan.search(for: market)),
            tr("Find matching projects"), icon: .tag)
        return .card(
            result.title,
            note: tr("Gap: {amount} MWh", ["amount": HTML.millionth(result.figures.gap)]),
            actions: result.figures.gap > 0 ? search : .empty,
            .paragraph(
                market.score.bound > 0 ? score : .empty,
                .sentences(market.exclusions.map { HTML($0) }))
                + ClaimCharts.row([
                    ClaimCharts.months(of: result, title: tr("By month")),
                    ClaimCharts.hoursOfDay(of: result),
                ]))
    }
}
