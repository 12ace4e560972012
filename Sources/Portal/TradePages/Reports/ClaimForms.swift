import Claims
import Client
import FormData
import Intake
import LedgerSchema
import Localization
import Markup
import PortalAutomation
import PortalKit
import Workflows

/// The forms that continue or change a claim.
struct ClaimForms {
    let claim: StoredClaim
    let form: FormState

    func button(
        _ step: ClaimOperation, _ label: HTML, plan: ClaimPlan? = nil, isPrimary: Bool = true
    ) -> HTML {
        .form(
            claim.path, label, isPrimary: isPrimary,
            hidden(step) + (plan.map { .hidden("fingerprint", $0.fingerprint) } ?? .empty))
    }

    /// Empty unless the claim has several sites.
    func removal(from report: ClaimReport) -> HTML {
        let names: [String] = report.markets.flatMap(\.sites).map(\.name)
        guard names.count > 1 else { return .empty }
        var site: HTML.FormField = .init(
            "removeSite", tr("Site"), .choice(names.map { ($0, $0) }))
        site.hasUserChoices = true
        return .folded(
            tr("Remove a site"),
            .form(
                claim.path, tr("Plan without this site"), isPrimary: false,
                hidden(.plan) + .fields([site])))
    }

    private func hidden(_ step: ClaimOperation) -> HTML {
        .hidden("do", step.rawValue) + .hidden("claim", claim.id)
    }

    private func sent(_ step: ClaimOperation, with field: String) -> FormState {
        form.only(if: form.values["do"] == step.rawValue && !form.values.all(field).isEmpty)
    }

    /// Says how the uploaded file is read, starting with the questions that it raised.
    func reading(_ answers: [ReadAnswer]) -> HTML {
        var fields: ReadingFields = ReadingFields(
            choices: claim.record.choices,
            labels: [
                .column: Phrase("Column of consumption"), .device: Phrase("Name of the site"),
            ],
            hints: [
                .timeZone: .code("Africa/Nairobi"), .only: .code("Flow=Import"),
                .device: tr("Only if the file has no such column."),
            ])
        fields.units += ConvertedUnit.allCases.map(\.rawValue)
        let asked: [ReadAnswer] = ReadChoice.allCases.compactMap { choice in
            answers.first { $0.choice == choice }
        }
        let others: [HTML] = ReadChoice.allCases.filter {
            !asked.map(\.choice).contains($0)
        }.map(fields.field)
        let parts: [HTML] = [
            hidden(.plan), .hidden(ReadChoices.completeName, "yes"),
            "\(asked.map(fields.question))",
            sent(.plan, with: "country").html([.consumptionCountry(claim.record.country)]),
            .folded(
                tr("Time zone, unit and other settings"), "<div class=\"fields\">\(others)</div>"),
        ]
        return .form(claim.path, tr("Plan again"), isPrimary: !asked.isEmpty, "\(parts)")
    }

    /// - Parameter outside: the held kWh that could be contributed.
    func changes(isOpen: Bool = false, outside: UInt64? = nil, more: HTML = .empty) -> HTML {
        let held: HTML? = outside.map {
            tr("You hold {amount} kWh outside the policy.", ["amount": $0])
        }
        var fields: [HTML.FormField] = [
            .consumption(isRequired: false), .policy(claim.record.request.policy),
            .minimumGrade(claim.record.request.policy.minGrade?.grade), .factors,
            .init(
                "contribute", tr("Contribution, kWh"), value: "\(claim.record.contribute)",
                hint: .sentences([
                    held ?? .empty,
                    tr("A contribution counts for impact, but not towards your consumption."),
                ])),
        ]
        if claim.record.problem != nil, claim.record.redeemsAgain != true {
            fields.append(.redeemAgain)
        }
        let state: FormState = sent(.plan, with: "contribute")
        let plan: HTML = .form(
            claim.path, tr("Plan again"), files: true, isPrimary: false,
            hidden(.plan) + state.html(fields, of: "plan"))
        let body: HTML =
            .folded(
                tr("Change the consumption, policy, factors or contribution"),
                isOpen: isOpen || state.hasProblems, plan) + more
            + .row(
                .button(
                    tr("Delete this report"), claim.path, ["do": "delete", "claim": claim.id],
                    isGrave: true))
        return "<section class=\"screen\"><div class=\"stack\">\(body)</div></section>"
    }

    var renewal: HTML {
        let state: FormState = sent(.report, with: "claim")
        return .folded(
            tr("Update the report"), isOpen: state.hasProblems,
            .form(
                claim.path, tr("Update the report"), files: true, isPrimary: false,
                hidden(.report) + state.html([.factors], of: "report")))
    }
}

extension HTML.FormField {
    private static let tables: String = ".csv,.txt,.tsv,.xlsx,.xml,.zip,.gz"

    static func consumption(isRequired: Bool) -> Self {
        Self(
            "consumption", tr("Consumption"), .files(accept: tables),
            hint: tr("One CSV file or workbook, up to 20 MB."), isRequired: isRequired)
    }

    static var redeemAgain: Self {
        Self(
            "redeemAgain", tr("Redeem again, although another claim covers this time"), .check,
            isRequired: false)
    }

    static var factors: Self {
        Self("factors", tr("Emission factors"), .files(accept: tables), isRequired: false)
    }

    static func consumptionCountry(_ code: String?) -> Self {
        Self(
            "country", tr("Country of consumption"), value: code ?? "",
            hint: tr("Only if the file has no such column."), isRequired: false)
    }

    static func policy(_ current: ClaimPolicy) -> Self {
        let isOwn: Bool = !current.isBuiltIn
        let options: [(String, Phrase)] =
            ClaimPolicy.builtInLabels + (isOwn ? [("", Phrase("Your own policy"))] : [])
        return Self(
            "policy", tr("Energy that counts"), .choice(options.map { ($0, $1.localized) }),
            value: isOwn ? "" : current.name, isRequired: !isOwn)
    }
}
