import Client
import FormData
import HTTPTypes
import LedgerSchema
import Localization
import Markup
import PortalCore
import PortalKit
import Primitives
import Workflows

/// A registrar's open work.
struct RegistrarView {
    /// The field that finds issued certificates, which are not in the list.
    static let cancelledName: String = "cancelled"

    let model: RegistrarModel
    var form = FormState()

    static var forbidden: PortalPage {
        .problem(
            Phrase("Not a registrar"), tr("The initiative appoints each programme’s registrars."),
            .forbidden)
    }

    var page: PortalPage {
        let figures = HTML.stats([
            .stat(
                tr("Requests to answer"), "\(grouped: model.work[.registryRequests] ?? 0)",
                note: tr("Locked until you answer")),
            .stat(
                tr("To retire at the registry"),
                "\(grouped: model.work[.certificatesToRetire] ?? 0)", unit: "MWh",
                note: tr("Already redeemed or written off here")),
        ])
        let choices =
            [("", Phrase("All programmes").localized)]
            + model.programmes.map { (String($0.number), $0.code) }
        let filters = form.values.filling(
            [.init("programme", tr("Programme"), .choice(choices))], [:])
        let columns: [HTML.Column] = [
            .text(tr("Facility")), model.pending.column(.text(tr("Certificates")), by: .origin),
            model.pending.column(.number("MWh"), by: .amount),
            .text(tr("Registry’s numbers")), .text(tr("Action")),
        ]
        let list = HTML.card(
            tr("Needs attention"),
            actions: model.pending.filterBar(.registry, filters),
            model.pending.table(
                tr("Needs attention"), columns, model.pending.items.flatMap(rows),
                empty: tr("Nothing is pending.")))
        return PortalPage(
            Phrase("Registry"), menu: .registry, hasProblems: form.hasProblems,
            body: form.notice + figures + list + cancellation)
    }

    private var cancellation: HTML {
        let field: HTML.FormField = .init(
            Self.cancelledName, tr("Certificates"),
            hint: tr("All that were recorded together, such as EAC104-2026-1..4."))
        return .folded(
            tr("The registry cancelled certificates"), isOpen: form.hasProblems,
            .form(.registry, tr("Continue"), isQuestion: true, isPrimary: false, form.html([field]))
        )
    }

    private func rows(_ run: V1.Certificate) -> [[HTML]] {
        let isRequest = run.issued == nil
        let project = model.projects[run.range.series.project]
        let owner = HTML(user: project.map { model.owners[$0.owner] } ?? "")
        let programme = model.programmes.first { $0.number == run.programme }?.title ?? ""
        return (isRequest ? [run.range] : run.awaitingRetirement).map { range in
            [
                project?.facility.map { HTML(user: $0) + .small(owner) } ?? owner,
                HTML(range.shortName)
                    + .faults(run.parts.filter { $0.range.intersection(range) != nil })
                    + .small(HTML(user: programme)),
                "\(decimal: range.count.thousandth)",
                HTML(run.numbers(of: range)?.serialText ?? "–"),
                .linkButton(
                    .registryRequest(range.shortName),
                    isRequest ? tr("Record the answer") : tr("Record the retirement")),
            ]
        }
    }
}
