import Client
import FormData
import Localization
import Markup
import PortalCore
import PortalImports
import PortalKit
import Primitives

/// A table of devices as it was understood, before any is registered.
struct DeviceReviewView {
    let model: UploadReviewModel
    let found: DeviceFindings

    var html: HTML {
        let refusals = RefusalsView(summary: found.refusals)
        let problems = refusals.card(
            refusals.tasks + columnTasks,
            note: tr("Valid rows are registered. Refused rows show why."),
            download: model.download(.refused))
        return .split(problems + samples + owners, aside: confirmation)
    }

    private var columnTasks: [HTML] {
        func list(_ names: [String]) -> HTML { .enumeration(names.map(HTML.code)) }
        var tasks: [HTML] = []
        if !found.assumedColumns.isEmpty {
            tasks.append(
                .task(
                    .warning, .waiting, tr("Some details are not stated"),
                    tr(
                        """
                        The file lacks {columns}. Buyers search by these details, so add them if \
                        you know them.
                        """,
                        ["columns": list(found.assumedColumns)])))
        }
        if !found.unusedColumns.isEmpty {
            tasks.append(
                .task(
                    .sliders, .neutral,
                    tr(
                        "Not read: {columns}",
                        ["columns": HTML(user: found.unusedColumns.joined(separator: ", "))]),
                    tr(
                        "Use the column names of <a>the template</a>.",
                        link: .deviceTemplate)))
        }
        return tasks
    }

    private var samples: HTML {
        let rows = found.samples.map { row -> [HTML] in
            [
                .cell(HTML(user: row.name), detail: row.meter.map { HTML(user: $0) } ?? .empty),
                HTML(row.kind), HTML(row.offTaker), HTML(value: .country(row.country)),
                "\(decimal: row.watts.thousandth)", HTML(value: .day(seconds: row.commissioned)),
            ]
        }
        return .card(
            tr("Preview of the first rows"),
            .table(
                tr("Devices in the file"),
                [
                    .text(tr("Name and meter")), .text(tr("Device type")), .text(tr("Off-taker")),
                    .text(tr("Country")), .number("kW"), .text(tr("Commissioning date")),
                ], rows, showsCaption: false))
    }

    private var owners: HTML {
        guard model.mayServeClients else { return .empty }
        let rows = found.owners.map { owner -> [HTML] in
            [
                .cell(HTML(user: owner.name), detail: HTML(owner.id.description)),
                HTML(count: owner.devices), "\(decimal: owner.watts.thousandth)",
            ]
        }
        let fields =
            .hidden(ReadChoices.completeName, "yes")
            + ReadingOptionsView.clientsField(model.choices)
        return .card(
            tr("Client by client"),
            note: tr(
                "A column {name} with a legal name or account number says who owns each device.",
                ["name": HTML.code("client")]),
            .table(
                tr("Client by client"),
                [.text(tr("Owner")), .number(tr("Devices")), .number("kW")], rows,
                showsCaption: false)
                + .form(
                    model.job.url, tr("Update preview"), isQuestion: true, isPrimary: false, fields)
        )
    }

    private var confirmation: HTML {
        let known: (name: HTML, value: HTML) = (
            tr("Already recorded", context: "rows"), HTML(count: found.knownRows)
        )
        let counts = HTML.amounts(
            [
                (tr("Valid", context: "rows"), HTML(count: found.validRows - found.knownRows)),
                (tr("To check"), HTML(count: found.refusals.count)),
            ] + (found.knownRows > 0 ? [known] : []),
            total: (
                found.isComplete ? tr("Total") : tr("Checked so far", context: "rows"),
                HTML(count: found.validRows + found.refusals.count)
            ))
        let field = HTML.FormField(
            "replace", tr("Rows that differ from a device, or look implausible"),
            .choice([
                ("", Phrase("Refuse these rows").localized),
                ("yes", Phrase("Record these rows as they are").localized),
            ]), isRequired: false)
        let form = HTML.form(
            model.job.url, tr("Register these devices"),
            model.choices.hidden + .hidden(ConfirmationPage.previewName, model.figures)
                + .field(field))
        let note = tr("Nothing is registered yet.")
        return """
            <section class="sticky stack"><h2>\(tr("Rows"))</h2>
            \(counts)\(HTML.confirmation(form))\(HTML.small(note))\
            \(JobView.discardButton(model.job))</section>

            """
    }
}
