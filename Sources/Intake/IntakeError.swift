/// Why a whole file is not taken.
package enum IntakeError: Error, Hashable, Sendable {
    /// The file cannot be opened or read; the text is the system's.
    case unreadable(path: String, reason: String)
    /// The file is of another kind, such as a compressed one; the clause says of which.
    case unsuitable(path: String, reason: String)
    /// The file has two readings; the question names the option that settles it.
    case open(question: String)
    /// One row does not show how long its window is; the devices that have no more than one.
    case openLength([ExternalID])
    /// It is not evident which energy the file has.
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
    /// An option that cannot be: its name and why.
    case invalidOption(String, reason: String)

    /// What the caller can do about it.
    package enum Disposition: String, Sendable {
        /// The file may be readable later.
        case retry
        /// The submitter must mend the file or the options.
        case refuse
    }

    package var disposition: Disposition {
        if case .unreadable = self { .retry } else { .refuse }
    }

    /// Whether an option, and nothing else, makes the file one that can be read.
    package var isQuestion: Bool {
        switch self {
        case .open, .openLength, .question: true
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
        case .open, .openLength, .question: "intake.open-question"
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
    /// One sentence for people.
    package var description: String {
        switch self {
        case .unreadable(let path, let reason):
            "\(path) cannot be read: \(reason)" + (reason.hasSuffix(".") ? "" : ".")
        case .unsuitable(let path, let reason): "\(path) \(reason)."
        case .open(let question): "\(question)."
        case .openLength:
            "One row does not show how long its window is: give it in seconds, as --interval 3600."
        case .question(let question): question.description
        case .empty: "The file has no header line."
        case .brokenHeader(let problem): "The header is not CSV: \(problem)."
        case .unknownLayout(let found):
            "There are no rows with a date and a value below "
                + ValueProblem.shown(found.joined(separator: ","))
                + ". A header that is always recognised: \(ReadColumns.ownHeaders[0])."
        case .dayNumbers(let example):
            "There are numbers like \(example) instead of dates: the spreadsheet counts days. Give "
                + "that column the format of a date and save again, or send the .xlsx itself."
        case .missingColumns(let names, let layout):
            "The header lacks \(names.joined(separator: ", ")) of the layout \(layout)."
        case .duplicateColumn(let name): "The column \(name) appears twice in the header."
        case .noDevice:
            "The file has no device column: say which device the reads belong to."
        case .invalidOption(let name, let reason): "\(name): \(reason)."
        }
    }
}
