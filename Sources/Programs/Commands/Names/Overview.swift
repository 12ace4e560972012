import ArgumentParser

/// The help for drec as a whole. ArgumentParser's would list every group and no command in one.
enum Overview {
    /// - Returns: nil if the arguments ask for something else.
    static func text(for arguments: [String]) -> String? {
        switch arguments {
        case [], ["--help"], ["-h"], ["help"]: daily
        case ["help", "commands"]: allCommands
        default: nil
        }
    }

    private static let daily: String = """
        drec is a shared ledger of solar certificates. A D-REC stands for 1 kWh.

        USAGE: drec <command> [<options>]

        FOR DEVELOPERS AND AGGREGATORS:
          device import        Register the devices of a table.
          readings preview     Check how a file of readings will be understood.
          readings submit      Submit readings, and issue their D-RECs.
          project publish      Present your devices to buyers.
          sale accept          Accept a buyer's request, and send the invoice.
          transfer             Move D-RECs to another account.

        FOR BUYERS:
          project search       Find projects and offers.
          sale request         Ask a seller for D-RECs.
          redeem               Use D-RECs for a beneficiary.
          claim plan           Match your consumption with D-RECs, for a report.

        FOR REVIEWERS AND ATTESTORS:
          review queue         List what awaits your decision.
          review approve       Approve devices or held readings.
          attestation attest   Compare an owner's readings with your own.

        FOR OPERATORS:
          network new          Create a network.
          node run             Run a node.
          node status          Show whether a node is healthy.
          node backup          Make and check a backup.

        FOR EVERYBODY:
          account request      Ask for an account.
          show                 Show anything by its id, such as A2 or D5.
          provenance           Show where a D-REC came from and who has owned it.
          verify               Check a proof or a report offline.

        MORE:
          drec help commands      List all commands.
          drec <command> --help   Explain one command, with an example.
          drec help topics        List the manual's pages; nodes serve them at /manual.
          drec --version          Show the version.

        Exit codes: 0 done, 1 refused, 2 a failure, 3 or 4 a finding, 64 wrong usage.
        """

    private static var allCommands: String {
        let root: CommandConfiguration = DRECCommand.configuration
        let groups: [String] = root.groupedSubcommands.map { group in
            let rows: [String] = group.subcommands.flatMap { lines(for: $0, below: " ") }
            return "\(group.name.uppercased()) COMMANDS:\n" + rows.joined(separator: "\n")
        }
        return (groups + [root.discussion]).joined(separator: "\n\n")
    }

    private static func lines(for command: any ParsableCommand.Type, below parent: String)
        -> [String]
    {
        let configuration: CommandConfiguration = command.configuration
        let path: String = "\(parent) \(command._commandName)"
        guard configuration.subcommands.isEmpty else {
            return configuration.subcommands.flatMap { lines(for: $0, below: path) }
        }
        return [
            path + String(repeating: " ", count: max(2, 28 - path.count)) + configuration.abstract
        ]
    }
}
