import Client
import LedgerSchema
import Localization
import Markup
import PortalCore
import PortalKit
import Primitives

/// Lists readings that were submitted for attestation.
struct AttestationListView {
    let model: AttestationListModel
    /// The problem of the uploaded file.
    var problem: String?
    var notice = HTML.empty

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
            link: .attestations.with("show", "frozen"))
        let notices =
            notice + model.owner.notice + (model.hasFrozen ? HTML.notice(frozen, .waiting) : .empty)
        return PortalPage(
            Phrase("Attestations"), menu: .attestations,
            subtitle: tr(
                """
                These readings become certificates when an auditor and a metering operator have \
                confirmed them against their own records.
                """
            ),
            body: notices + bulkForm
                + .card(title, note: model.list.newestFirst, actions: filters, table))
    }

    /// The next step for all entries at once.
    private var bulkForm: HTML {
        guard model.selection != .own else {
            let records = model.submissions.map(\.record)
            guard
                records.contains(where: {
                    [.open, .frozen].contains($0.status) && $0.hasTwoAttestors
                })
            else { return .empty }
            return .card(
                tr("Ready to issue"),
                .form(.attestations, tr("Issue all attested readings"), .empty))
        }
        guard problem != nil || model.selection != .attested && !model.submissions.isEmpty else {
            return .empty
        }
        let help = tr(
            """
            Upload your own readings of any of these devices. The file is compared with every \
            waiting entry, and you attest those that agree in one step.
            """)
        let file = HTML.FormField("file", tr("Your own readings"), .input("file"), problem: problem)
        return .card(
            tr("Compare all at once"),
            .paragraph(help)
                + .form(
                    .upload, tr("Compare readings"), files: true,
                    .hidden("kind", Upload.comparisonKind)
                        + .hidden(OwnerFilter.name, model.owner.text) + .field(file)))
    }

    private var filters: HTML {
        let choices = [AttestationListModel.Selection.pending, .frozen, .attested].map {
            ($0.rawValue, name($0).localized)
        }
        let show = HTML.FormField(
            "show", tr("Status"), .choice(choices), value: model.selection.rawValue)
        return model.list.filterBar(
            .attestations, model.selection == .own ? [] : [model.owner.field, show])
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
