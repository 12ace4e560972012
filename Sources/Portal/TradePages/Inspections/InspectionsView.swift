import Client
import LedgerSchema
import Localization
import Markup
import PortalCore
import PortalKit
import Primitives
import Wire

/// A reviewer's inspections, with the form that draws a new one.
struct InspectionsView {
    let inspections: [V1.Inspection]
    let form: FormState
    let links: PageLinks

    var page: PortalPage {
        PortalPage(
            Phrase("Inspections"), menu: .reviews,
            subtitle: tr("Visits to a random sample of devices bound how much energy is false."),
            body: form.notice + list + draw)
    }

    private var list: HTML {
        let rows: [[HTML]] = inspections.map { one in
            [
                .link(
                    .inspection(one.entry),
                    tr("Inspection {number}", ["number": one.entry.urlText])),
                .date(one.drawn), one.status.badge,
                one.bound.map { HTML(value: $0.atMostPercent) + " %" } ?? "–",
            ]
        }
        let columns: [HTML.Column] = [
            .text(tr("Inspection")), .text(tr("Drawn")), .text(tr("Status")),
            .number(tr("At most overstated")),
        ]
        let table: HTML = .table(
            tr("Inspections"), columns, rows, showsCaption: false,
            empty: tr("You have drawn no inspection yet."))
        return "<section>\(table)\(links.html)</section>"
    }

    private var draw: HTML {
        let draw: ProcedureForm = ProcedureForm(.drawSample, at: .inspections, form)
        let fields: [HTML.FormField] = [
            draw.field(.from, isRequired: true, hint: tr("Of the energy to inspect.")),
            draw.field(.until, label: tr("Until, not including"), isRequired: true),
            draw.field(.draws), draw.field(.deadline), draw.field(.producer), draw.field(.buyer),
        ]
        return .card(
            tr("A new inspection"),
            note: tr(
                """
                The sample stays secret until you publish it. The draw itself is public at once, \
                and cannot be taken back.
                """
            ), draw.html(tr("Draw the sample"), isPrimary: true, .fields(fields)))
    }
}

extension ProtoInspectionStatus {
    var badge: HTML {
        .status(HTML(phrase), self == .published ? .good : self == .open ? .waiting : .bad)
    }
}
