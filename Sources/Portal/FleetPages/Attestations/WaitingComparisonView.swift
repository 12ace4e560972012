import Client
import Intake
import Localization
import Markup
import PortalCore
import PortalImports
import PortalKit
import Primitives

/// Shows which of the waiting entries an attestor's file confirms.
struct WaitingComparisonView {
    let job: Job
    let choices: ReadChoices
    let owner: OwnerFilter
    var notice = HTML.empty

    private var options: ReadingOptionsView {
        var field = owner.field
        field.hint = tr("Only if the file is about one owner’s devices.")
        field.isRequired = false
        return ReadingOptionsView(job: job, choices: choices, first: .field(field))
    }

    func page(_ found: WaitingFindings) -> PortalPage {
        page(result(found) + disputed(found) + .folded(tr("Was your file misread?"), options.form))
    }

    func page(unread problem: ImportProblem) -> PortalPage {
        let form =
            problem.remedy == nil ? HTML.card(tr("How should it be read?"), options.form) : .empty
        return page(options.unread(problem, back: .attestations) + form)
    }

    private func page(_ body: HTML) -> PortalPage {
        PortalPage(
            Phrase("Comparison of readings"), menu: .attestations,
            subtitle: HTML(user: job.name), body: notice + owner.notice + body)
    }

    private func result(_ found: WaitingFindings) -> HTML {
        let counts = HTML.amounts([
            (tr("Entries that agree"), HTML(count: found.agreeingCount)),
            (tr("Their energy"), "\(decimal: found.agreeingWattHours.thousandth)\u{A0}kWh"),
            (tr("Entries that differ"), HTML(count: found.disputedCount)),
            (tr("Entries that are not in your file"), HTML(count: found.absentCount)),
        ])
        let label = tr(
            "Attest {count} entry", plural: "Attest {count} entries", count: found.agreeing.count)
        let fields =
            choices.hidden + .hidden(OwnerFilter.name, owner.text)
            + .hidden(WaitingComparisonPage.fingerprintName, found.fingerprint)
        let action =
            found.agreeing.isEmpty
            ? HTML.paragraph(tr("No waiting entry agrees with your file."))
            : .note(tr("Your attestation is public. You can revoke it."))
                + .form(job.url, label, fields)
        return .card(tr("Result"), actions: JobView.discardButton(job), counts + action)
    }

    private func disputed(_ found: WaitingFindings) -> HTML {
        guard !found.disputed.isEmpty else { return .empty }
        let rows = found.disputed.map { one -> [HTML] in
            [
                .link(Submission.path(LogIndex(one.entry)), HTML(LogIndex(one.entry).description)),
                tr("{part} of {total}", ["part": one.differing, "total": one.readings]),
                HTML(one.first.device), .minute(Timestamp(one.first.start)),
                "\(decimal: one.first.recorded.thousandth)",
                one.first.own.map { "\(decimal: $0.thousandth)" } ?? tr("Missing"),
            ]
        }
        let table = HTML.table(
            tr(
                "{part} of {count} entry, with its first difference",
                plural: "{part} of {count} entries, each with its first difference",
                count: found.disputedCount, ["part": rows.count]),
            [
                .text(tr("Entry")), .number(tr("Readings that differ")), .text(tr("Device")),
                .text(tr("From")), .number(tr("Submitted, kWh")), .number(tr("Your file, kWh")),
            ], rows)
        return .card(tr("Where they differ"), table)
    }
}
