import ArgumentParser
import CStorage
package import Hummingbird
package import PortalAutomation
package import PortalCore

/// The entry point of the executable.
package enum Program {
    package typealias PortalPages =
        @Sendable (Router<BasicRequestContext>, PortalServices, PortalSettings) -> Void

    /// Swift 6.3 crashes in an optimised build if a task-local value is itself a function.
    struct PageRegistration: Sendable {
        let add: PortalPages
    }

    @TaskLocal static var portalPages: PageRegistration?

    static let arguments: [String] = Array(CommandLine.arguments.dropFirst())

    /// Reads the command line and runs the command that it names.
    ///
    /// - Parameter portalPages: adds the pages to a node's portal. They are handed in so that a
    ///   changed page does not recompile the commands.
    package static func main(portalPages: @escaping PortalPages) async {
        await $portalPages.withValue(PageRegistration(add: portalPages)) { await run() }
    }

    private static func run() async {
        FirstProcess.hearSignals()
        drec_storage_stop_counting_memory()
        do {
            if try await ManualHelp.run(arguments) { return }
            try PortalWorker.encodePhotoIfRequested()
            if PortalWorker.isRequested { return try await PortalWorker.run() }
            if let text = Overview.text(for: arguments) { throw CleanExit.message(text) }
            var command = try await parse()
            guard var verb = command as? any AsyncParsableCommand else { return try command.run() }
            try await Output.run(arguments) { try await verb.run() }
        } catch {
            NarrowedRoot.exit(withError: error)
        }
    }

    private static func parse() async throws -> any ParsableCommand {
        try refuse(Misspelling.ofCommand(in: arguments))
        do {
            return try await NarrowedRoot.asyncParseAsRoot(
                CertificateArguments.joiningRanges(in: arguments))
        } catch {
            if NarrowedRoot.exitCode(for: error) == .validationFailure {
                try refuse(Misspelling.ofOption(in: arguments))
            }
            throw error
        }
    }

    private static func refuse(_ misspelling: [String]?) throws {
        guard let misspelling else { return }
        for line in misspelling { Output.note(line) }
        throw ExitCode.validationFailure
    }
}

/// The root with only the command that the first argument names, if it names one. The parser
/// builds its root's complete tree and searches it many times, which delays every start.
private struct NarrowedRoot: AsyncParsableCommand {
    static let configuration: CommandConfiguration = {
        var root = DRECCommand.configuration
        let name = Program.arguments.first
        if let named = root.subcommands.first(where: { $0.configuration.commandName == name }) {
            root.subcommands = [named]
        }
        return root
    }()
}

/// The root of all commands.
///
/// Every command states its `commandName`. ArgumentParser would otherwise derive all names by
/// reflection at each start, which takes longer than most commands do.
struct DRECCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "drec",
        abstract: "Distributed renewable energy certificates on a shared ledger.",
        discussion: """
            A D-REC is 1 kWh of verified solar generation. Members run nodes; any node shows where \
            a D-REC came from, who owned it and whether it is redeemed.

            Exit codes: 0 done, 1 refused by the ledger or partly refused, 2 a failure (no \
            connection, unreadable file), 3 or 4 a check found a problem, 64 wrong usage.

            An https node is verified against the system's certificates or SSL_CERT_FILE, and \
            reached through https_proxy unless no_proxy names it.

            Example: drec provenance DREC101-2021-42
            """,
        version: ProgramVersion.description,
        groupedSubcommands: [
            CommandGroup(
                name: "Device and reading",
                subcommands: [
                    DeviceCommand.self, ReadingsCommand.self, IssueCommand.self, ReviewCommand.self,
                    PoolCommand.self,
                ]),
            CommandGroup(
                name: "Certificate",
                subcommands: [
                    TransferCommand.self, RedeemCommand.self, ClaimCommand.self,
                    WriteOffCommand.self,
                    ReservationCommand.self, LotCommand.self, RedemptionCommand.self,
                    WrittenOffCommand.self, RecallCommand.self, InspectionCommand.self,
                ]),
            CommandGroup(
                name: "Attestation and sales",
                subcommands: [
                    AttestationCommand.self, RegistryCommand.self, OfferCommand.self,
                    UnitsCommand.self, ProjectCommand.self, SaleCommand.self, DocumentCommand.self,
                ]),
            CommandGroup(
                name: "Audit",
                subcommands: [
                    ShowCommand.self, ProvenanceCommand.self, VerifyCommand.self,
                    ScreenCommand.self, DoublesCommand.self,
                    ExportCommand.self, TransactionCommand.self, BlockCommand.self,
                ]),
            CommandGroup(
                name: "Account",
                subcommands: [
                    AccountCommand.self, KeyCommand.self, PortalCommand.self, PlatformCommand.self,
                ]),
            CommandGroup(
                name: "Node and network",
                subcommands: [
                    NetworkCommand.self, NodeCommand.self, GenesisCommand.self, BenchCommand.self,
                ]),
            CommandGroup(
                name: "Governance",
                subcommands: [
                    ParametersCommand.self, YieldCommand.self, ProgrammeCommand.self,
                    AttestorCommand.self, AuthorityCommand.self, PendingCommand.self,
                    ReleaseCommand.self,
                ]),
        ])

    /// The command that the first arguments name, and the remaining arguments.
    static func command(for arguments: [String]) -> (any ParsableCommand.Type, [String]) {
        var command: any ParsableCommand.Type = DRECCommand.self
        var rest: ArraySlice<String> = arguments[...]
        while let next = command.configuration.subcommands.first(where: {
            $0._commandName == rest.first
        }) {
            command = next
            rest.removeFirst()
        }
        return (command, Array(rest))
    }
}
