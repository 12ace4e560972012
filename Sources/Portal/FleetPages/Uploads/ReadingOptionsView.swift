import Client
import FormData
import Intake
import Localization
import Markup
import PortalCore
import PortalImports
import PortalKit

/// The form in which a user says how a file is read.
struct ReadingOptionsView {
    let job: Job
    let choices: ReadChoices
    /// Suggestions for the field that names the device.
    var deviceNames: [String] = []
    var mayServeClients = false
    var columns: ColumnTableView?
    var replaces = false
    /// Whether the file has readings of attested projects.
    var hasEvidence = false
    /// A field of the page that comes before the settings.
    var first = HTML.empty

    var form: HTML { form(asking: []) }

    /// The question that a file raises, or the reason why it cannot be read at all.
    func unread(_ problem: ImportProblem, back path: PortalURL) -> HTML {
        let other = HTML.row(
            .linkButton(path, tr("Choose another file")) + JobView.discardButton(job))
        guard case .choose(let answers) = problem.remedy else {
            return .notice(HTML(problem.phrase), .bad) + other
        }
        return .notice(HTML(problem.phrase), .waiting)
            + .card(tr("How should it be read?"), form(asking: answers))
            + .firstRows(columns?.outline.firstRows) + other
    }

    static func clientsField(_ choices: ReadChoices) -> HTML {
        .field(
            .init(
                ReadChoices.clientsName, tr("Owner of the devices"),
                .choice([
                    ("yes", Phrase("My clients or my own account").localized),
                    ("", Phrase("Only my own account").localized),
                ]),
                value: choices.servesClients == true ? "yes" : "", isRequired: false))
    }

    private var grouping: HTML {
        guard hasEvidence || choices.groupsEvidence == true else { return .empty }
        return .field(
            .init(
                ReadChoices.groupingName, tr("Entries for attestors"),
                .choice([
                    ("", Phrase("One for each device").localized),
                    ("yes", Phrase("Shared by the devices of a pool").localized),
                ]),
                value: choices.groupsEvidence == true ? "yes" : "",
                hint: tr("Sharing is faster, but one disputed reading holds up its whole entry."),
                isRequired: false))
    }

    private func form(asking answers: [ReadAnswer]) -> HTML {
        let asked = ReadChoice.allCases.compactMap { choice in answers.first { $0.choice == choice }
        }
        // The table has a select for each column.
        let others = ReadChoice.allCases.filter { choice in
            !asked.contains { $0.choice == choice }
                && (choice != .column || columns == nil || !choices.columns.isEmpty)
        }
        let fields = ReadingFields(
            choices: choices, deviceNames: deviceNames, columnNames: columns?.names ?? [])
        let clients = mayServeClients ? Self.clientsField(choices) : .empty
        let settings: HTML =
            "<div class=\"fields\">\(first)\(others.map(fields.field))\(clients)\(grouping)</div>"
        let table = columns?.html ?? .empty
        let body: HTML =
            asked.isEmpty
            ? columns == nil
                ? settings : table + .folded(tr("Time zone, unit and other settings"), settings)
            : "<div class=\"fields\">\(asked.map(fields.question))</div>"
                + .folded(tr("Columns and other settings"), table + settings)
        return """
            <form class="stack" action="\(job.url)" method="get">
            \(HTML.hidden(ReadChoices.completeName, "yes"))\
            \(replaces ? HTML.hidden("replace", "yes") : .empty)\(body)
            <div><button class="button\(asked.isEmpty ? "" : " primary")" type="submit">\
            \(tr("Update preview"))</button></div></form>

            """
    }
}
