import Foundation

/// A command's help, decoded from the JSON in which ArgumentParser describes a program.
package struct CommandHelp: Decodable, Sendable {
    /// Returns all commands. Describing them is slow, so it is called only when they are needed.
    package typealias Source = @Sendable () throws -> [CommandHelp]

    /// An option, a flag or a positional argument.
    struct Argument: Decodable, Sendable {
        struct Name: Decodable, Sendable {
            let name: String
        }

        let kind: String
        let shouldDisplay: Bool
        let isOptional: Bool
        let preferredName: Name?
        let valueName: String?
        let defaultValue: String?
        let allValues: [String]?
        let abstract: String?
        let discussion: String?

        /// Nil for a positional argument.
        var option: String? { preferredName.map { "--" + $0.name } }

        var usage: String {
            let value: String? = kind == "flag" ? nil : valueName?.uppercased()
            return [option, value].compactMap { $0 }.joined(separator: " ")
        }

        var meaning: String {
            var sentences: [String] = [abstract, discussion].compactMap { $0 }
            if let allValues, !allValues.isEmpty {
                sentences.append("Values: \(allValues.joined(separator: ", ")).")
            }
            if let defaultValue, !defaultValue.isEmpty, kind != "flag" {
                sentences.append("Default: \(defaultValue).")
            }
            if !isOptional { sentences.append("Required.") }
            return sentences.joined(separator: " ")
        }
    }

    private struct Dump: Decodable {
        let command: CommandHelp
    }

    private let commandName: String
    private let superCommands: [String]?
    private let shouldDisplay: Bool
    private let subcommands: [CommandHelp]?
    private let arguments: [Argument]?
    let abstract: String?
    let discussion: String?

    /// The words that run it, such as "drec device register".
    package var command: String { ((superCommands ?? []) + [commandName]).joined(separator: " ") }

    var shownCommands: [CommandHelp] {
        (subcommands ?? []).filter { $0.shouldDisplay && $0.commandName != "help" }
    }

    var shownArguments: [Argument] {
        (arguments ?? []).filter {
            $0.shouldDisplay && $0.option != "--help" && $0.option != "--version"
        }
    }

    private var descendants: [CommandHelp] { shownCommands.flatMap { [$0] + $0.descendants } }

    /// All commands and groups below the root.
    package static func all(inDump json: String) throws -> [CommandHelp] {
        try root(inDump: json).descendants
    }

    /// The root's options and flags, without their dashes.
    package static func optionNames(inDump json: String) throws -> [String] {
        try root(inDump: json).arguments?.compactMap(\.preferredName?.name) ?? []
    }

    private static func root(inDump json: String) throws -> CommandHelp {
        try JSONDecoder().decode(Dump.self, from: Data(json.utf8)).command
    }
}
