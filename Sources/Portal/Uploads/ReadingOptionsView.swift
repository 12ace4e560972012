import Client
import Intake
import Localization
import Markup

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
    func unread(_ problem: ImportProblem, back path: String) -> HTML {
        let other = HTML.row(
            .linkButton(path, tr("Choose another file")) + JobView.discardButton(job))
        guard case .choose(let answers) = problem.remedy else {
            return .notice(HTML(problem.phrase), .bad) + other
        }
        return .notice(HTML(problem.phrase), .waiting)
            + .card(tr("How should it be read?"), form(asking: answers)) + other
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
                    ("yes", Phrase("Shared by the devices of a project").localized),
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
        let clients = mayServeClients ? Self.clientsField(choices) : .empty
        let settings: HTML =
            "<div class=\"fields\">\(first)\(others.map(field))\(clients)\(grouping)</div>"
        let table = columns?.html ?? .empty
        let body: HTML =
            asked.isEmpty
            ? columns == nil
                ? settings : table + .folded(tr("Time zone, unit and other settings"), settings)
            : "<div class=\"fields\">\(asked.map(question))</div>"
                + .folded(tr("Columns and other settings"), table + settings)
        return """
            <form class="stack" action="\(job.url)" method="get">
            \(HTML.hidden(ReadChoices.completeName, "yes"))\
            \(replaces ? HTML.hidden("replace", "yes") : .empty)\(body)
            <div><button class="button\(asked.isEmpty ? "" : " primary")" type="submit">\
            \(tr("Update preview"))</button></div></form>

            """
    }

    /// Nothing is ticked in advance: choosing a column overrules the checks that raised the doubt.
    private func question(_ answer: ReadAnswer) -> HTML {
        var candidates = answer.candidates
        if candidates.isEmpty, answer.choice == .column { candidates = columns?.names ?? [] }
        guard !candidates.isEmpty else { return field(answer.choice) }
        let chosen = choices[answer.choice]
        let boxes = (chosen.filter { !candidates.contains($0) } + candidates).map { value -> HTML in
            """
            <label class="choice"><input type="checkbox" name="\(answer.choice.rawValue)" \
            value="\(value)"\(chosen.contains(value) ? " checked" : "")> \(user: value)</label>

            """
        }
        return
            "<fieldset class=\"stack\"><legend>\(answer.choice.label)</legend>\(boxes)</fieldset>"
    }

    private func field(_ choice: ReadChoice) -> HTML {
        let values = choices[choice]
        if [.column, .only].contains(choice), !values.isEmpty {
            return question(ReadAnswer(choice, among: values))
        }
        var field = HTML.FormField(
            choice.rawValue, HTML(choice.label), value: values.first ?? "", isRequired: false)
        func offer(_ options: [(String, Phrase)]) {
            field.control = .choice(
                ([("", Phrase("As the file shows"))] + options).map { ($0, $1.localized) })
        }
        switch choice {
        case .dates:
            offer([
                ("dmy", Phrase("Day first: 31/12/2025")),
                ("mdy", Phrase("Month first: 12/31/2025")),
            ])
        case .decimal:
            offer([
                ("point", Phrase("Point: {example}", ["example": "1.5"])),
                ("comma", Phrase("Comma: {example}", ["example": "1,5"])),
            ])
        case .unit: offer(EnergyUnit.allCases.map { ($0.symbol, Phrase(verbatim: $0.symbol)) })
        case .kind:
            offer([
                ("aggregate", Phrase("A counter that only rises")),
                ("history", Phrase("The energy of each row")),
            ])
        case .timestamp: offer([("start", ColumnRole.start.label), ("end", ColumnRole.end.label)])
        case .column: field.hint = tr("Its header or number. Join several with + to add them up.")
        case .device:
            (field.hint, field.suggestions) = (
                tr("Only if the file names none, or uses another name."), deviceNames
            )
        case .timeZone:
            field.hint = tr(
                "For times without a zone, such as {example}. The default is UTC.",
                ["example": HTML.code("Africa/Nairobi")])
        case .interval: field.hint = tr("3600 for an hour.")
        case .only:
            field.hint = tr(
                "A column and its text, such as {example}.",
                ["example": HTML.code("Flow=Generation")])
        }
        return .field(field)
    }
}
