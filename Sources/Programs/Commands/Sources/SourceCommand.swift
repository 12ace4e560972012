import ArgumentParser
import Client
import Foundation
import Ledger
import PortalCore
import PortalImports
import Primitives

struct SourceCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "source",
        abstract: "Fetch readings from partners' databases, and try connectors.",
        discussion: """
            Any program that prints a table will do, such as a database's own client. $DREC_SINCE \
            holds the time from which readings are wanted.

            Example: drec node source add meters --config node-0/node.json --account A2 \
            --key developer.key --every 1h -- psql --csv -f reads.sql
            """,
        subcommands: [Add.self, List.self, Ask.self, Remove.self, Try.self, Compare.self])

    /// The node whose list it is.
    struct Place: ParsableArguments {
        @Option(help: "The node's configuration file, JSON.") var config: String

        func open() throws -> (files: PartnerSourceFile, context: PortalContext) {
            let configuration = try NodeConfiguration.asStarted(config)
            guard configuration.portal != nil else {
                throw ClientFailure.failed(
                    "\(config) has no portal, which is needed to record the readings: give it one, "
                        + "\"portal\": {\"port\": 8082}")
            }
            let context: PortalContext = try PortalFiles.open(configuration)
            return (PartnerSourceFile(folder: context.folder) { Output.note($0) }, context)
        }
    }

    static func source(_ name: String, in files: PartnerSourceFile) throws -> PartnerSource {
        let sources = try files.load()
        guard let source = sources.first(where: { $0.name == name }) else {
            let names = sources.map(\.name).joined(separator: ", ")
            throw ClientFailure.failed(
                "there is no source \(SettingReader.shown(name))"
                    + (names.isEmpty ? "" : "; there is \(names)"))
        }
        return source
    }
}

/// A length of time such as `15m`, `1h` or `7d`.
struct Span: ExpressibleByArgument {
    let seconds: UInt64
    let defaultValueDescription: String

    static let hour = Span(seconds: 3_600, defaultValueDescription: "1h")
    static let week = Span(seconds: 7 * 86_400, defaultValueDescription: "7d")

    init?(argument: String) {
        let units: [Character: UInt64] = ["s": 1, "m": 60, "h": 3_600, "d": 86_400]
        guard let unit = argument.last.flatMap({ units[$0] }),
            let count = UInt64(decimal: argument.dropLast()), count > 0, count <= 100_000
        else { return nil }
        self.init(seconds: count * unit, defaultValueDescription: argument)
    }

    private init(seconds: UInt64, defaultValueDescription: String) {
        self.seconds = seconds
        self.defaultValueDescription = defaultValueDescription
    }
}

extension SourceCommand {
    struct Add: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "add",
            abstract: "Poll a partner's database for readings.",
            discussion: """
                The program runs once now, and you see a preview; nothing is added if \
                that fails. Later the node runs it, with the node's environment and in the folder \
                where you are now: a password belongs in a file such as ~/.pgpass of the node's \
                user.

                Example: drec node source add meters --config node-0/node.json --account A2 \
                --key developer.key --every 1h -- psql --csv -f reads.sql
                """)
        @OptionGroup var place: Place
        @OptionGroup var signing: SigningOptions
        @OptionGroup var reading: ReadFileOptions
        @Argument(help: "A name for the source.") var name: String
        @Option(help: "How often, such as 15m, 1h or 1d.") var every = Span.hour
        @Option(help: "How far each run looks back for late readings.")
        var late = Span.week
        @Option(help: "Skip readings before this date, such as 2025-01-01.") var from: Moment?
        @Argument(parsing: .postTerminator, help: "The program and its arguments.")
        var command: [String]

        func run() async throws {
            if let problem = PartnerSource.problem(inName: name) {
                throw ValidationError("the name has \(problem)")
            }
            let (files, context) = try place.open()
            guard try files.load().allSatisfy({ $0.name != name }) else {
                throw ClientFailure.failed(
                    "there is a source \(name) already: remove it first, or choose another name")
            }
            let signer = try signing.signer()
            let begin = from?.timestamp ?? Timestamp(0)
            let told = try await tried(context.folder, signer, begin)
            let source = PartnerSource(
                name: name, account: signer.account, command: command,
                folder: FileManager.default.currentDirectoryPath, everySeconds: every.seconds,
                lateSeconds: late.seconds, choices: try reading.choices())
            if let transaction = try await files.add(source, since: begin, by: signer, context) {
                throw ClientFailure.unsettled(transaction: transaction)
            }
            if signing.node.json {
                Output.json(["source": .string(name), "understood": .string(told)])
            } else {
                Output.line(told)
                Output.line(
                    "The node records this now, and asks again later. See the result: "
                        + "drec node source list --config \(place.config.shellWord)")
            }
        }

        /// Runs the program once, and returns a summary of its output.
        private func tried(
            _ folder: String, _ signer: Signer, _ since: Timestamp
        ) async throws -> String {
            let path = "\(folder)/try-\(name)"
            defer { try? FileManager.default.removeItem(atPath: path) }
            let answer = try await PartnerAnswer(
                of: command, in: FileManager.default.currentDirectoryPath, since: since, to: path)
            var recorded = RecordedReads(client: signer.client, owner: signer.account)
            guard let reads = try await answer.reads(try reading.choices(), &recorded) else {
                return "There is nothing yet."
            }
            return ReadSummary(reads).sentence
        }
    }

    struct List: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "list",
            abstract: "List sources with their last result.",
            discussion: """
                The exit code is 3 if a source's last run failed or had refused rows.

                Example: drec node source list --config node-0/node.json
                """)
        @OptionGroup var place: Place
        @Flag(help: "Print JSON.") var json = false

        func run() async throws {
            let (files, context) = try place.open()
            var hasProblem: Bool = false
            for source in try files.load() {
                let state = try await context.store.state(ofSource: source.name)
                if state.hasFailed || state.jobWithRefusals != nil { hasProblem = true }
                if json {
                    Output.json([
                        "source": .string(source.name), "account": .string("\(source.account)"),
                        "everySeconds": .integer(Int64(source.everySeconds)),
                        "command": .array(source.command.map { .string($0) }),
                        "next": .string(Timestamp(state.next).description),
                        "last": state.since == 0
                            ? .null : .string(Timestamp(state.since).description),
                        "note": .string(state.note),
                    ])
                    continue
                }
                let note = state.note.isEmpty ? "not asked yet" : state.note
                let command = source.command.map(\.shellWord).joined(separator: " ")
                Output.line("\(source.name)  \(source.account)  \(note)  (\(command))")
            }
            if hasProblem { throw ExitCode.findings }
        }
    }

    struct Ask: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "ask",
            abstract: "Fetch from a source now, optionally older readings too.",
            discussion: """
                Example: drec node source ask meters --from 2025-01-01 --config node-0/node.json
                """)
        @OptionGroup var place: Place
        @Argument(help: "The source.") var name: String
        @Option(help: "Start date, such as 2025-01-01.") var from: Moment?

        func run() async throws {
            let (files, context) = try place.open()
            let source = try SourceCommand.source(name, in: files)
            var state = try await context.store.state(ofSource: name)
            if let from { state.since = from.timestamp.rawValue + source.lateSeconds }
            state.next = 0
            try await context.store.keep(state, ofSource: name)
            Output.line("The node asks \(name) within seconds.")
        }
    }

    struct Remove: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "remove",
            abstract: "Remove a source and revoke its key.",
            discussion: """
                Example: drec node source remove meters --config node-0/node.json --account A2 \
                --key developer.key
                """)
        @OptionGroup var place: Place
        @OptionGroup var signing: SigningOptions
        @Argument(help: "The source.") var name: String

        func run() async throws {
            let (files, context) = try place.open()
            let source = try SourceCommand.source(name, in: files)
            try await files.remove(source, by: try signing.signer(), context)
            if !signing.node.json { Output.line("\(name) was removed.") }
        }
    }
}
