import Client
import FormData
import Intake
import Localization
import Markup
import PortalCore
import PortalImports
import PortalKit
import Primitives

/// Shows an uploaded file alongside the readings that were submitted.
struct ComparisonView {
    private static let pageSize = 100

    let job: Job
    let evidence: LogIndex
    let choices: ReadChoices
    /// Whether the user owns the readings, so that the file is a correction.
    var isOwner = false
    /// Has the offsets of the two tables.
    var query = FormValues()

    private var options: ReadingOptionsView { ReadingOptionsView(job: job, choices: choices) }

    func page(_ found: ComparisonFindings) -> PortalPage {
        let result = found.differences.isEmpty ? agreement(found) : differences(found)
        return page(result + devices(found) + .folded(tr("Was your file misread?"), options.form))
    }

    func page(unread problem: ImportProblem) -> PortalPage {
        page(options.unread(problem, back: Submission.path(evidence)))
    }

    private func page(_ body: HTML) -> PortalPage {
        PortalPage(
            Phrase("Comparison of readings"), menu: .attestations,
            subtitle: HTML(user: job.name), body: body)
    }

    private func submit(_ label: HTML) -> HTML {
        .form(job.url, label, HTML.formNumber + choices.hidden)
    }

    private func names(_ found: ComparisonFindings) -> HTML {
        .enumeration(found.names.map { HTML(user: $0) })
    }

    private func agreement(_ found: ComparisonFindings) -> HTML {
        guard !isOwner else {
            return .notice(tr("These are the readings that you have sent."), .good)
        }
        return .card(
            tr("All readings agree"),
            HTML.paragraph(
                tr(
                    "Your file includes <b>{names}</b>. Check that it is for this facility.",
                    ["names": names(found)]))
                + HTML.note(tr("Your attestation is public. You can revoke it."))
                + submit(tr("Attest readings")))
    }

    private func differences(_ found: ComparisonFindings) -> HTML {
        let advice: HTML =
            if !found.overlaps {
                .notice(
                    tr(
                        """
                        Your file has no readings for these devices and times. It includes \
                        {names}: is it for another facility or another month?
                        """,
                        ["names": names(found)]), .waiting)
            } else if isOwner {
                .notice(
                    tr(
                        """
                        Certificates of the replaced readings are frozen until the correction is \
                        attested.
                        """
                    ), .waiting) + submit(tr("Replace them with yours"))
            } else {
                .notice(
                    tr(
                        """
                        Ask the owner to correct the readings, or check your own. You can attest \
                        them only when all agree.
                        """
                    ), .waiting)
            }
        let (shown, pager) = slice(found.differences, by: "differences")
        let rows = shown.map { row -> [HTML] in
            [
                HTML(row.device), .minute(Timestamp(row.start)), .minute(Timestamp(row.end)),
                "\(decimal: row.recorded.thousandth)",
                row.own.map { "\(decimal: $0.thousandth)" } ?? tr("Missing"),
            ]
        }
        let table = HTML.table(
            tr(
                "{part} of {count} reading", plural: "{part} of {count} readings",
                count: found.rowCount, ["part": found.differences.count]),
            [.text(tr("Device")), .text(tr("From")), .text(tr("Until"))] + energyColumns, rows)
        let actions =
            HTML.linkButton(Submission.path(evidence), tr("Choose another file"))
            + .linkButton(url("format", "csv"), tr("Export CSV"), icon: .download)
        return .card(tr("Where they differ"), actions: actions, advice + table + pager)
    }

    private func devices(_ found: ComparisonFindings) -> HTML {
        let (shown, pager) = slice(found.devices, by: "devices")
        let rows = shown.map { device -> [HTML] in
            [
                .link("/devices/\(device.id)", HTML(device.id)),
                "\(decimal: device.recorded.thousandth)", "\(decimal: device.own.thousandth)",
                tr("{part} of {total}", ["part": device.agreeing, "total": device.rows]),
            ]
        }
        let title = tr("Device by device")
        let columns: [HTML.Column] =
            [.text(tr("Device"))] + energyColumns + [.number(tr("Readings that agree"))]
        return .card(title, .table(title, columns, rows, showsCaption: false) + pager)
    }

    private var energyColumns: [HTML.Column] {
        [.number(tr("Submitted, kWh")), .number(tr("Your file, kWh"))]
    }

    private func url(_ name: String, _ value: String) -> String {
        Resource<Void>(choices.url(job.url).text, [name: value]).path
    }

    /// - Parameter parameter: the name of the table's offset in the query.
    private func slice<Row>(_ rows: [Row], by parameter: String) -> (ArraySlice<Row>, pager: HTML) {
        let start = Int(query[parameter]).flatMap { rows.indices.contains($0) ? $0 : nil } ?? 0
        let shown = rows[start...].prefix(Self.pageSize)
        let pager = HTML.pager(
            shown: (shown.indices, rows.count),
            previous: start > 0 ? url(parameter, "\(max(0, start - Self.pageSize))") : nil,
            next: shown.endIndex < rows.count ? url(parameter, "\(shown.endIndex)") : nil)
        return (shown, pager)
    }
}
