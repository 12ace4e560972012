import Client
import Localization
import Markup
import Primitives

/// Lists readings that were submitted for attestation.
struct AttestationListView {
    let model: AttestationListModel

    var page: PortalPage {
        let title = HTML(name(model.selection))
        let table = model.list.table(
            title,
            [
                .text(tr("Facility")), .text(tr("Owner")), .text(tr("Period")),
                model.list.column(.number("kWh"), by: .amount),
                .text(tr("Attested by")), .text(tr("Status")),
            ],
            model.submissions.map(row), empty: nil)
        let frozen = tr(
            """
            Some certificates are frozen until their readings are attested again. <a>Show these \
            readings</a>.
            """,
            link: AttestationsPage.place + "?show=frozen")
        let notices =
            model.owner.notice + (model.hasFrozen ? HTML.notice(frozen, .waiting) : .empty)
        return PortalPage(
            Phrase("Attestations"), menu: AttestationsPage.place,
            subtitle: tr(
                """
                These readings become certificates when an auditor and a metering operator have \
                confirmed them against their own records.
                """
            ),
            body: notices
                + .card(title, note: model.list.newestFirst, actions: filters, table))
    }

    private var filters: HTML {
        let choices = [AttestationListModel.Selection.pending, .frozen, .attested].map {
            ($0.rawValue, name($0).localized)
        }
        let show = HTML.FormField(
            "show", tr("Status"), .choice(choices), value: model.selection.rawValue)
        return model.list.filterBar(
            AttestationsPage.place, model.selection == .own ? [] : [model.owner.field, show])
    }

    private func name(_ selection: AttestationListModel.Selection) -> Phrase {
        switch selection {
        case .pending: Phrase("For you to compare")
        case .frozen: Phrase("Frozen")
        case .attested: Phrase("Attested by you")
        case .own: Phrase("Your readings")
        }
    }

    private func row(_ submission: Submission) -> [HTML] {
        let record = submission.record
        return [
            .link(Submission.path(record.entry), HTML(user: submission.facility)),
            HTML(user: submission.names[record.account]),
            submission.summary?.period ?? .empty, "\(decimal: record.wattHours.thousandth)",
            submission.attestors, submission.badge,
        ]
    }
}
