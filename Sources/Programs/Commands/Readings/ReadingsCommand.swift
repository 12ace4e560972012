import ArgumentParser
import Client
import Foundation
import Intake
import LedgerSchema
import Localization
import Primitives
import Wire

struct ReadingsCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "readings", abstract: "Submit meter readings, and withdraw wrong ones.",
        subcommands: [
            PreviewReadingsCommand.self, Submit.self, Deferred.self, WithdrawReadingsCommand.self,
            ReviewReadingsCommand.self,
        ])

    struct Submit: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "submit",
            abstract: "Submit a file of readings, and issue D-RECs for the accepted ones.",
            discussion: """
                Takes what portals, loggers and spreadsheets save: CSV in any of the usual forms, \
                .xlsx, .gz, .zip. Where a file can be read in two ways nothing is recorded, and \
                the message names the option that settles it; drec readings preview shows how the \
                file is read. Each row gets a receipt or a reason with its line number; running \
                the same file again changes nothing. Headers that are always recognised: \
                id,timestamp,value,unit · \
                deviceExternalId,timezone,type,unit,value,startDate,endDate · device,start,end,wh.

                Each device's fraction below 1 Wh is stored in the carry file. With --defer the \
                readings are recorded now, and drec issue issues their D-RECs later. \
                With --json each row is an object on a line of its own, the last one a summary.

                Exit code 0: no row was refused. Rows without a value are left out, and so are \
                payments whose days are not over.

                Example: drec readings submit reads.csv --key developer.key --account A2
                """)
        @OptionGroup var signing: SigningOptions
        @Argument(help: "The file.") var file: String
        @OptionGroup var reading: ReadFileOptions
        @Option(help: "File of fractions below 1 Wh; default beside the key.")
        var carry: String?
        @Flag(
            name: .customLong("defer"),
            help: "Record the readings now, and issue their D-RECs later.")
        var isDeferred = false
        @Flag(help: "Check each row with the node, and record nothing.")
        var dryRun = false

        @Flag(help: "Let energy wait for the approval of its device. This is the default.")
        var wait: Bool = false
        @Flag(help: ArgumentHelp(IssueCommand.declaredHelp)) var declared: Bool = false
        @Flag(
            help: """
                Withdraw other readings of the same time, unless any of their D-RECs was \
                transferred or redeemed.
                """)
        var replace = false
        @Option(help: "The evidence that the rows replace, #1234 or 1234.")
        var corrects: LogIndex?
        @Flag(
            help: """
                Let the devices of an attested pool share entries of up to 3000 readings. That \
                is much faster, but one disputed reading holds up its whole entry.
                """)
        var groupEvidence = false
        @Option(help: "Write refused rows with their reasons to this file, to correct and send.")
        var refused: String?
        @Flag(help: "Do not list rows that were accepted or recorded before.")
        var quiet = false
        @OptionGroup var question: Question

        func validate() throws {
            guard declared, wait || isDeferred else { return }
            throw ValidationError("--declared issues at once, so leave out --wait and --defer")
        }

        func run() async throws {
            var signer = try signing.signer()
            signer.usesAllowance = declared
            var recorded = RecordedReads(client: signer.client, owner: signer.account)
            let summary: ReadSummary = try await reading.openChecked(file, &recorded)
            let reads: ReadFile = summary.reads
            if !signing.node.json, !quiet {
                Output.line(summary.sentence)
                for doubt in try await summary.doubts(&recorded) { Output.line(doubt) }
            }
            let printer = ReadPrinter(isJSON: signing.node.json)
            var reasons: [Int: String] = [:]
            let carryPath = carry ?? signer.path + ".carry"
            var importer = try await ReadImport(
                signer, recorded: recorded,
                plan: ReadImport.Plan(
                    isDeferred: isDeferred, isDryRun: dryRun, replaces: replace,
                    isQuiet: quiet, corrects: corrects, groupsEvidence: groupEvidence),
                carries: { _ in carryPath })
            importer.confirm = { [yes = question.yes] sentence in
                do { try Question.show(sentence, isAnswered: yes) } catch {
                    // Earlier batches may be recorded by now.
                    throw ClientFailure.refused("these readings stay, and the import stops here")
                }
            }
            var bar = ProgressBar("readings", isShown: !signing.node.json)
            var batches = FileImport(reads, importer)
            var totals = try await batches.run { step in
                Output.buffered { step.events.forEach(printer.show) }
                if refused != nil {
                    for case .refused(let row, _) in step.events {
                        reasons[row.line] = row.terminalReason
                    }
                }
                bar.show(UInt64(step.rows), of: UInt64(reads.rowCount))
            }
            bar.finish()
            var result: ImportResult = .init(totals, of: reads, recorded)
            if dryRun, !isDeferred, corrects == nil, try await signer.client.requiresApprovals() {
                result = try await forecast(of: reads, recorded, carryPath, adding: &totals)
            }
            if let refused, !reasons.isEmpty {
                try Data(reads.text(of: reasons, for: .plain).utf8).write(
                    to: URL(fileURLWithPath: refused), options: .atomic)
                if !signing.node.json { sayWhatIsLeft(reasons.count, refused, reads) }
            }
            printer.summarise(
                totals, of: summary, result, replaces: replace)
            guard totals.refused == 0 else {
                await noteMissingHistory(of: signer.client)
                throw ExitCode(1)
            }
        }

        private func forecast(
            of reads: ReadFile, _ recorded: RecordedReads, _ carryPath: String,
            adding totals: inout ReadTotals
        ) async throws -> ImportResult {
            let forecast: ReadForecast = try await .init(
                reads, recorded, replaces: replace, carries: { _ in carryPath }, refuse: { _ in })
            var result: ImportResult = .init(forecast)
            for issuance in try await forecast.issuance(usesAllowance: declared).values {
                totals.expect(issuance)
                result.expect(issuance)
            }
            if let rest = forecast.counts[.unchecked] {
                Output.note("the waiting and declared energy leave out \(rest.counted("row"))")
            }
            return result
        }

        private func noteMissingHistory(of client: NodeClient) async {
            guard let history = try? await client.get(.status).history else { return }
            Output.note(
                "This node lacks the readings before entry \(history.firstEntry). To repeat or "
                    + "replace those, use a node with the whole history.")
        }

        /// The options that decide where and how the remaining rows are recorded. The key is left
        /// out, because a token's URI may contain its PIN.
        private var keptWords: [String] {
            var words: [String] = MemberOptions.words(
                publicURL: signing.publicURL, memberURL: signing.memberURL)
            if isDeferred { words.append("--defer") }
            if declared { words.append("--declared") }
            if replace { words.append("--replace") }
            if groupEvidence { words.append("--group-evidence") }
            if let carry { words += ["--carry", carry] }
            if let corrects { words += ["--corrects", "\(corrects.rawValue)"] }
            return words
        }

        private func sayWhatIsLeft(_ count: Int, _ path: String, _ reads: ReadFile) {
            var next = "When they are right: \(reads.submitCommand(for: path, adding: keptWords))"
            if reads.needsAllRows {
                let rows = reads.isDerived ? "payments" : "rows"
                next = "Correct them in the file of all \(rows), and submit that again."
            }
            Output.note(
                "\(count.counted("refused row is", "refused rows are")) in \(path). \(next)")
        }
    }

    struct Deferred: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "deferred",
            abstract: "List readings that were submitted with --defer and are not issued yet.",
            discussion: "Example: drec readings deferred --account A4")
        @OptionGroup var options: ListOptions
        @Option(help: "Only this account's.") var account: AccountID?
        @Flag(help: "Include those already issued.") var all = false

        func run() async throws {
            // Rejected readings are not pending.
            let reviews = all ? [] : try await options.node.client.all(.reviews(status: .freed))
            let freed = Set(reviews.map(\.entry))
            let isWanted: (V1.DeferredEvidence) -> Bool = { item in
                (all || item.mintedByEntry == nil) && !freed.contains(item.entry)
                    && item.account == account ?? item.account
            }
            let isWhole = all && account == nil
            try await Listing.show(
                .deferredEvidence, options, where: isWhole ? nil : isWanted
            ) { item in
                "\(item.entry)  \(item.account)  \(item.readsCount.counted("reading"))  "
                    + (item.mintedByEntry.map { "issued by \($0)" } ?? "not issued")
            }
        }
    }
}
