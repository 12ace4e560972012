import ArgumentParser
import Client
import Intake
import PortalAPI
import PortalCore
import Primitives

struct PlatformCommand: AsyncParsableCommand {
    static let configuration: CommandConfiguration = CommandConfiguration(
        commandName: "platform", abstract: "Move from the D-REC platform.",
        subcommands: [Import.self])

    struct Import: AsyncParsableCommand {
        static let configuration: CommandConfiguration = CommandConfiguration(
            commandName: "import",
            abstract: "Import accounts, devices and readings from exported files.",
            discussion: """
                Energy that the platform has certified is not issued again. End the platform's \
                reservations before you export, or it keeps certifying.

                Runs on the machine of the node whose portal the integrators will use, while the \
                node runs. It shows a preview first, and can be repeated.

                Example: drec platform import export --config node-0/node.json \
                --key aggregator.key --account A2
                """)

        @OptionGroup var signing: SigningOptions
        @OptionGroup var question: Question
        @Argument(help: "The folder with organizations.csv, devices.csv, issued.csv and reads.csv.")
        var folder: String
        @Option(help: "The node's configuration file, JSON.") var config: String
        @Flag(help: "Only show the preview.") var dryRun: Bool = false
        @Flag(help: "Register devices that look implausible or like others.") var acceptDoubts:
            Bool = false
        @Flag(help: "Skip rows whose device is not in devices.csv.") var skipUnknown: Bool = false
        @Option(
            help: """
                If the files disagree, what counts as certified: the energy in issued.csv, or also \
                the readings that reads.csv marks.
                """) var certified: CertifiedEvidence?
        @Option(help: "The reviewer who gets the papers in the folder documents, such as A7.")
        var reviewer: AccountID?

        func run() async throws {
            let configuration: NodeConfiguration = try NodeConfiguration.asStarted(config)
            guard let portal = configuration.portal else {
                throw ClientFailure.failed(
                    "\(config) has no portal: give it one, \"portal\": {\"port\": 8082}")
            }
            let given: Signer = try signing.signer()
            let context: PortalContext = try PortalFiles.open(configuration)
            // The old ids go into this node's portal, so the accounts must be on its network.
            let signer: Signer = Signer(
                client: context.client, account: given.account, keys: given.keys,
                path: given.path)
            let export: PlatformExport = try await PlatformExport(
                folder: folder, home: signer.client.get(.account(signer.account)).country,
                skipsUnknown: skipUnknown, evidence: certified, at: context.client.clock.now)
            for device in export.devices {
                guard let reason = device.disagreement else { continue }
                Output.note("warning: device \(device.id), \(device.name.singleLine): \(reason)")
            }
            let files: String = PortalFiles.folder(configuration.data)
            let lock: FileLock = try await FileLock(
                waitingFor: "\(files)/platform.lock", note: { Output.note($0) })
            defer { withExtendedLifetime(lock) {} }
            var move: PlatformImport = PlatformImport(export, signer, Authenticator(context))
            move.acceptsDoubts = acceptDoubts
            if dryRun || !question.yes {
                let isComplete: Bool = try await show(move, export, link: portal.link)
                if dryRun { throw isComplete ? ExitCode.success : ExitCode(1) }
                try question.ask(
                    "The boundaries cannot be changed afterwards.", mustBeAnswered: true)
            }
            move.isPreview = false
            guard try await show(move, export, link: portal.link) else { throw ExitCode(1) }
        }

        /// - Returns: whether nothing was refused.
        private func show(_ move: PlatformImport, _ export: PlatformExport, link: String)
            async throws -> Bool
        {
            var printer: PlatformPrinter = PlatformPrinter(
                node: signing.node, link: link, isPreview: move.isPreview)
            let papers: PlatformPapers? = try reviewer.map { _ in
                try PlatformPapers(in: folder, of: export)
            }
            var move: PlatformImport = move
            move.notify = { printer.show($0) }
            let reports: [PlatformImport.Report] = try await move.run()
            printer.show(reports, of: export)
            if let papers, let reviewer {
                let count: Int =
                    move.isPreview
                    ? papers.deviceCount : try await papers.send(to: reviewer, after: move, reports)
                Output.note("papers of \(count.counted("device")) go to \(reviewer)")
            } else if try await move.client.requiresApprovals() {
                Output.note(
                    "energy waits for an approval of its device: --reviewer sends the papers")
            }
            return printer.refusedReadings == 0 && reports.allSatisfy { $0.problem == nil }
        }
    }
}

extension CertifiedEvidence: ExpressibleByArgument {}
