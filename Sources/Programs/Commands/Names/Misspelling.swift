import ArgumentParser
import ManualReader

/// Explains a command line with an unknown command or option. ArgumentParser suggests no commands,
/// and reports a required option as missing when it is only misspelt.
enum Misspelling {
    /// Everyday words whose namesakes among the commands do something else, or do not exist.
    private static let intentions: [String: String] = [
        "sell": "project publish", "buy": "sale request", "version": "--version",
    ]

    /// - Returns: the lines of a message, or nil if the arguments name a command or a group.
    static func ofCommand(in arguments: [String]) -> [String]? {
        let (command, rest) = DRECCommand.command(for: arguments)
        let commands: [String] = command.configuration.subcommands.map { $0._commandName }
        guard !commands.isEmpty, let typed = rest.first, !typed.hasPrefix("-"), typed != "help"
        else { return nil }
        let intended: String? = rest.count == arguments.count ? intentions[typed] : nil
        let meant: String? =
            intended ?? Spelling.closest(to: typed, among: commands) ?? nested(typed, in: command)
        let hint: String? = meant.map { " Did you mean '\(path(arguments, without: rest)) \($0)'?" }
        return [
            "Error: Unknown command '\(typed.prefix(80))'.\(hint ?? "")",
            "  See 'drec help commands' for all commands.",
        ]
    }

    /// - Returns: the lines of a message, or nil if no unknown option resembles a known one.
    static func ofOption(in arguments: [String]) -> [String]? {
        let (command, rest) = DRECCommand.command(for: arguments)
        guard let options = try? CommandHelp.optionNames(inDump: command._dumpHelp()),
            let typed = longOptions(in: rest).first(where: { !options.contains($0) }),
            let meant = Spelling.closest(to: typed, among: options)
                ?? options.first(where: { $0 == String(typed.dropLast()) })
        else { return nil }
        return [
            "Error: Unknown option '--\(typed)'. Did you mean '--\(meant)'?",
            "  See '\(path(arguments, without: rest)) --help' for more information.",
        ]
    }

    /// Anything after `--` belongs to another program.
    private static func longOptions(in arguments: [String]) -> [String] {
        let options: [String] = arguments.prefix { $0 != "--" }.filter { $0.hasPrefix("--") }
        return options.map { String($0.dropFirst(2).prefix { $0 != "=" }) }
    }

    /// Finds a command whose group was left out, such as `backup` for `node backup`.
    private static func nested(_ name: String, in command: any ParsableCommand.Type) -> String? {
        let group: (any ParsableCommand.Type)? = command.configuration.subcommands.first { group in
            group.configuration.subcommands.contains { $0._commandName == name }
        }
        return group.map { "\($0._commandName) \(name)" }
    }

    private static func path(_ arguments: [String], without rest: [String]) -> String {
        (["drec"] + arguments.dropLast(rest.count)).joined(separator: " ")
    }
}
