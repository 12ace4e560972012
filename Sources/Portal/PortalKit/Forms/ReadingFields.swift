package import Client
import FormData
package import Intake
package import Localization
package import Markup
import PortalImports

/// The fields that say how a table is read.
package struct ReadingFields {
    package let choices: ReadChoices
    package var deviceNames: [String]
    package var columnNames: [String]
    /// Replace the usual labels and hints.
    package var labels: [ReadChoice: Phrase]
    package var hints: [ReadChoice: HTML]
    package var units: [String] = EnergyUnit.allCases.map(\.symbol)

    package init(
        choices: ReadChoices, deviceNames: [String] = [], columnNames: [String] = [],
        labels: [ReadChoice: Phrase] = [:], hints: [ReadChoice: HTML] = [:]
    ) {
        self.choices = choices
        self.deviceNames = deviceNames
        self.columnNames = columnNames
        self.labels = labels
        self.hints = hints
    }

    /// Nothing is ticked in advance: choosing a column overrules the checks that raised the doubt.
    package func question(_ answer: ReadAnswer) -> HTML {
        var candidates = answer.candidates
        if candidates.isEmpty, answer.choice == .column { candidates = columnNames }
        if answer.choice == .timeZone, choices.timeZone == nil, let zone = answer.value {
            return .field(
                .init(
                    answer.choice.rawValue, HTML(answer.choice.label), value: zone,
                    suggestions: [zone, "UTC"]))
        }
        guard !candidates.isEmpty else { return field(answer.choice) }
        let chosen = choices[answer.choice]
        let type: String = answer.choice == .sheet ? "radio" : "checkbox"
        let boxes = (chosen.filter { !candidates.contains($0) } + candidates).map { value -> HTML in
            """
            <label class="choice"><input type="\(type)" name="\(answer.choice.rawValue)" \
            value="\(value)"\(chosen.contains(value) ? " checked" : "")> \(user: value)</label>

            """
        }
        let label: Phrase = labels[answer.choice] ?? answer.choice.label
        return "<fieldset class=\"stack\"><legend>\(label)</legend>\(boxes)</fieldset>"
    }

    package func field(_ choice: ReadChoice) -> HTML {
        let values = choices[choice]
        if [.column, .only].contains(choice), !values.isEmpty {
            return question(ReadAnswer(choice, among: values))
        }
        var field = HTML.FormField(
            choice.rawValue, HTML(labels[choice] ?? choice.label), value: values.first ?? "",
            isRequired: false)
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
        case .unit: offer(units.map { ($0, Phrase(verbatim: $0)) })
        case .sheet: field.hint = tr("Only if several sheets have dated values.")
        case .kind:
            offer([
                ("aggregate", Phrase("A counter that only rises")),
                ("history", Phrase("The energy of each row")),
            ])
        case .timestamp: offer([("start", ColumnRole.start.label), ("end", ColumnRole.end.label)])
        case .column: field.hint = tr("Its header or number. Join several with + to add them up.")
        case .device:
            field.hint = tr("Only if the file names none, or uses another name.")
            field.suggestions = deviceNames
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
        field.hint = hints[choice] ?? field.hint
        return .field(field)
    }
}
