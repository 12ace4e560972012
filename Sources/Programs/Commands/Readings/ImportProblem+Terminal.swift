import Client
import Intake
import Localization
import Primitives

extension ImportProblem {
    /// The message with the options or commands that settle it.
    var terminalText: String {
        phrase(advising: remedy?.terminalAdvice.map(Phrase.init(verbatim:))).description
    }
}

extension IntakeError {
    var terminalText: String { problem.remedy == nil ? description : problem.terminalText }
}

extension Remedy {
    fileprivate var terminalAdvice: String? {
        switch self {
        case .choose(let answers): answers.advice(name: \.option, setting: \.option)
        case .replace: "To correct the recorded reading, send it with --replace."
        case .correct(let entry): "Attested readings are replaced with --corrects \(entry)."
        case .withdraw(let entries):
            "Withdraw them first: drec readings withdraw "
                + entries.prefix(3).map { "'\(LogIndex($0))'" }.joined(separator: ", ")
                + (entries.count > 3 ? " and \(entries.count - 3) more" : "")
        case .handOver: "For a new meter: drec device replace-meter, then send the file again."
        case .acceptDoubts: "If it is right, give --accept-doubts."
        case .takeOver: "Use drec device take-over, or --accept-doubts for a different device."
        case .update: "--update changes it."
        }
    }
}

extension ReadChoice {
    var option: String { "--" + rawValue }
}

extension ReadAnswer {
    fileprivate var option: String {
        switch (choice, value) {
        case (_, let value?): "\(choice.option) \(value.shellWord)"
        case (.column, nil): "--column NAME, once for each column to add up"
        case (.only, nil): "--only COLUMN=TEXT, once for each text"
        case (_, nil): choice.option
        }
    }
}

extension RefusedRow {
    /// The reason with the options that settle it, and with the exceeded limit.
    var terminalReason: String {
        var problem = problem
        if let limit = limitWattHours, let excess = excessWattHours {
            problem.sentences.append(
                Phrase(verbatim: "Limit \(limit) Wh, exceeded by \(excess) Wh."))
        }
        return cause == .unknownDevice ? "unknown meter \(device ?? "")" : problem.terminalText
    }

    /// `line 7, value: negative energy`
    var terminalText: String {
        let subject = cause == .unknownDevice ? nil : device ?? column
        return "line \(line)\(subject.map { ", \($0)" } ?? ""): \(terminalReason)"
    }
}
