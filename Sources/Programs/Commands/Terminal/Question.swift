import ArgumentParser
import Client
import Foundation
import Localization

/// Asks before something is done that cannot be undone.
struct Question: ParsableArguments {
    @Flag(help: "Do not ask for confirmation.") var yes = false

    /// Whether somebody can answer.
    private static var isTerminal: Bool {
        isatty(FileHandle.standardInput.fileDescriptor) == 1
            && isatty(FileHandle.standardError.fileDescriptor) == 1
    }

    /// Shows what is about to be signed, and asks if somebody can answer.
    func show(_ sentence: String) throws { try Question.show(sentence, isAnswered: yes) }

    static func show(_ sentence: String, isAnswered: Bool) throws {
        if isAnswered || !isTerminal { Output.note(sentence) } else { try readAnswer(to: sentence) }
    }

    /// - Parameter mustBeAnswered: whether a script has to give `--yes`.
    /// - Throws: where the answer is no.
    func ask(_ sentence: String, mustBeAnswered: Bool) throws {
        guard !yes else { return }
        guard Question.isTerminal else {
            guard mustBeAnswered else { return }
            throw ValidationError("\(sentence) Give --yes to do it.")
        }
        try Question.readAnswer(to: sentence)
    }

    /// Shows a plan's consequences, and asks if somebody can answer.
    func show(_ consequences: Phrase) throws { try show("\(consequences)") }

    /// The same for a command without `--yes`.
    static func show(_ consequences: Phrase) throws {
        try show("\(consequences)", isAnswered: false)
    }

    /// Asks at a terminal, and tells a script nothing.
    func askAtTerminal(_ consequences: Phrase) throws {
        try ask("\(consequences)", mustBeAnswered: false)
    }

    /// Asks at a terminal. A script has to give `--yes`.
    func require(_ consequences: Phrase) throws {
        try ask("\(consequences)", mustBeAnswered: true)
    }

    private static func readAnswer(to sentence: String) throws {
        Output.note(sentence + " Do it? [y/N]")
        guard ["y", "yes"].contains(readLine()?.lowercased() ?? "") else {
            throw ClientFailure.refused("nothing was done")
        }
    }
}

extension Phrase {
    /// A command's consequences, with a warning on a line before them.
    init(verbatim text: String, after warning: Phrase?) {
        self.init(verbatim: (warning.map { "\($0)\n" } ?? "") + text)
    }
}
