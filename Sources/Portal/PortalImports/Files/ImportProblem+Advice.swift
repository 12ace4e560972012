package import Intake
package import Localization

extension ImportProblem {
    /// The message for a page, which names the forms that settle it.
    package var formPhrase: Phrase { phrase(advising: remedy?.formAdvice) }

    /// The message for a token's client, which names the query parameters that settle it.
    package var parameterText: String {
        let advice: String? =
            switch remedy {
            case .replace: "Use ?replace=yes."
            case .update: "If the row is right, confirm it with ?replace=yes."
            case .acceptDoubts, .takeOver: "If the row is right, confirm it with ?acceptDoubts=yes."
            default:
                answers.advice(
                    name: { "?\($0.fieldName)" },
                    setting: { "?\($0.choice.fieldName)=\($0.value ?? "…")" })
            }
        guard let advice else { return description }
        return phrase(advising: Phrase(verbatim: advice)).description
    }
}

extension Remedy {
    fileprivate var formAdvice: Phrase? {
        switch self {
        case .choose(let answers):
            answers.first.map { Phrase("Check the setting “{field}”.", ["field": $0.choice.label]) }
        case .replace: Phrase("To replace it, preview the file as a correction.")
        case .correct: Phrase("Attested readings are corrected under Attestations.")
        case .withdraw: Phrase("Correct a shorter period at a time.")
        case .handOver: Phrase("You can record a new meter on the device's page.")
        case .acceptDoubts, .takeOver, .update: nil
        }
    }
}

extension ReadChoice {
    /// In camel case, like every other name in a token's request.
    package var fieldName: String { "\(self)" }

    /// The raw value is the command's option, which forms use and tokens may use too.
    package var fieldNames: [String] { Set([fieldName, rawValue]).sorted() }

    package var label: Phrase {
        switch self {
        case .device: Phrase("Device")
        case .timestamp: Phrase("What the time column marks")
        case .interval: Phrase("Length of a row in seconds")
        case .timeZone: Phrase("Time zone")
        case .kind: Phrase("Values")
        case .unit: Phrase("Unit")
        case .dates: Phrase("Dates")
        case .decimal: Phrase("Decimal mark")
        case .sheet: Phrase("Sheet of the workbook")
        case .column: Phrase("Column of solar generation")
        case .only: Phrase("Rows to read")
        }
    }
}
