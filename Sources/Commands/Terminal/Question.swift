import ArgumentParser
import Client
import Foundation

/// Asks before something is done that cannot be undone.
struct Question: ParsableArguments {
    @Flag(help: "Do not ask for confirmation.") var yes = false

    /// Whether somebody can answer.
    private var isTerminal: Bool {
        isatty(FileHandle.standardInput.fileDescriptor) == 1
            && isatty(FileHandle.standardError.fileDescriptor) == 1
    }

    /// Shows what is about to be signed, and asks if somebody can answer.
    func show(_ sentence: String) throws {
        if yes || !isTerminal { Output.note(sentence) }
        try ask(sentence, mustBeAnswered: false)
    }

    /// - Parameter mustBeAnswered: whether a script has to give `--yes`.
    /// - Throws: where the answer is no.
    func ask(_ sentence: String, mustBeAnswered: Bool) throws {
        guard !yes else { return }
        guard isTerminal else {
            guard mustBeAnswered else { return }
            throw ValidationError("\(sentence) Give --yes to do it.")
        }
        Output.note(sentence + " Do it? [y/N]")
        guard ["y", "yes"].contains(readLine()?.lowercased() ?? "") else {
            throw ClientFailure.refused("nothing was done")
        }
    }
}
