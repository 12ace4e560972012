package import Localization

/// Why a whole file is not taken.
package enum IntakeError: Error, Hashable, Sendable {
    /// The file cannot be opened or read; the text is the system's.
    case unreadable(path: String, reason: String)
    /// The file is of another kind, damaged or too large.
    case unsuitable(path: String, reason: Phrase)
    /// One row does not show how long its window is; the devices that have no more than one.
    case openLength([ExternalID])
    /// The file can be read in several ways.
    case question(ReadQuestion)
    /// There is no line that could be a header.
    case empty
    /// The header line itself is not CSV.
    case brokenHeader(RowProblem)
    /// The header has none of the known layouts; the names found.
    case unknownLayout(found: [String])
    /// A spreadsheet's count of days stands where dates should; one of them.
    case dayNumbers(String)
    /// Mandatory columns that the header lacks.
    case missingColumns([String], layout: String)
    /// A column that is needed stands twice.
    case duplicateColumn(String)
    /// The file has no device column and the options name no device.
    case noDevice
    /// A choice has a value that it cannot have.
    case invalidOption(ReadChoice, reason: Phrase)

    /// A choice has none of its allowed values.
    package static func invalidChoice(_ choice: ReadChoice, _ text: String, among allowed: [String])
        -> IntakeError
    {
        .invalidOption(choice, reason: ValueProblem(text, isNotAmong: allowed).message)
    }

    /// The column has a unit that is not read.
    static func otherUnit(_ unit: String, column: String) -> IntakeError {
        .ask(
            Phrase(
                "“{column}” is in {unit}, which is not read. Export the energy in Wh or kWh.",
                ["column": column.cell, "unit": unit.cell]), remedy: .choose([]))
    }

    /// Whether an option, and nothing else, makes the file one that can be read.
    package var isQuestion: Bool {
        switch self {
        case .openLength, .question: true
        default: false
        }
    }

    /// The frozen name in logs and answers.
    package var code: String {
        switch self {
        case .unreadable: "intake.unreadable"
        case .unsuitable: "intake.unsuitable"
        case .question(.column(let uses, _))
        where uses.contains { ![.power, .noEnergy].contains($0.meaning) }:
            "intake.several-columns"
        case .openLength, .question: "intake.open-question"
        case .empty: "intake.empty"
        case .brokenHeader: "intake.broken-header"
        case .unknownLayout, .dayNumbers: "intake.unknown-layout"
        case .missingColumns: "intake.missing-columns"
        case .duplicateColumn: "intake.duplicate-column"
        case .noDevice: "intake.no-device"
        case .invalidOption: "intake.invalid-option"
        }
    }
}

extension IntakeError: CustomStringConvertible {
    /// The English text, with the file's path if the file as such is at fault.
    package var description: String {
        switch self {
        case .unreadable(let path, let reason): "\(path) cannot be read: \(reason)."
        case .unsuitable(let path, let reason): "\(path): \(reason)"
        default: problem.description
        }
    }

    /// Never contains the file's path, which a portal's user must not see.
    package var problem: ImportProblem {
        switch self {
        case .unreadable(_, let reason):
            ImportProblem(Phrase("This file cannot be read: {reason}.", ["reason": reason]))
        case .unsuitable(_, let reason): ImportProblem(reason)
        case .openLength:
            ImportProblem(
                Phrase("One row does not show how long its period is. Specify it in seconds."),
                remedy: .set(.interval, to: "3600"))
        case .question(let question): question.problem
        case .empty: ImportProblem(Phrase("The file has no header line."))
        case .brokenHeader(let row):
            ImportProblem(
                Phrase(
                    "The header is not CSV: line {line}: {problem}.",
                    ["line": row.line, "problem": row.message]))
        case .unknownLayout(let found):
            ImportProblem(
                Phrase(
                    "There are no rows with a date and a value below “{header}”.",
                    ["header": found.joined(separator: ",").cell]),
                Phrase(
                    "A header that is always recognised: {header}.",
                    ["header": ReadColumns.ownHeaders[0]]))
        case .dayNumbers(let example):
            ImportProblem(
                Phrase(
                    """
                    There are numbers like {example} instead of dates: the spreadsheet counts \
                    days. Give that column the format of a date and save again, or send the .xlsx \
                    itself.
                    """,
                    ["example": example.cell]))
        case .missingColumns(let names, let layout):
            ImportProblem(
                Phrase(
                    "The header lacks {columns} of the layout {layout}.",
                    [
                        "columns": PhraseValue.user(names.joined(separator: ", ")),
                        "layout": PhraseValue.user(layout),
                    ]))
        case .duplicateColumn(let name):
            ImportProblem(
                Phrase("The column {name} appears twice in the header.", ["name": name.cell]))
        case .noDevice:
            ImportProblem(
                Phrase("The file has no device column: say which device the readings belong to."),
                remedy: .set(.device))
        case .invalidOption(let choice, let reason): ImportProblem(reason, remedy: .set(choice))
        }
    }
}
