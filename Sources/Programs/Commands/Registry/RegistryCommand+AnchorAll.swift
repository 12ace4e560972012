import ArgumentParser
import Client
import Intake
import Ledger
import Localization
import Primitives
import Wire
import Workflows

extension RegistryCommand {
    struct AnchorAll: OperationCommand {
        static let configuration = CommandConfiguration(
            commandName: "record-all",
            abstract:
                "Record a table of certificates that the registry has issued, as a registrar.",
            discussion: """
                Columns: eacs (such as EAC104-2026-1..4), number (the registry's number of the \
                first) and optionally block. drec registry list --awaiting A6 lists the requests. \
                A refused row never stops the others. A number that the registry has both with and \
                without a block needs --yes.

                Example: drec registry record-all issued.csv --issued 2026-07-31 \
                --document issue.pdf --key registrar.key --account A6
                """)
        @OptionGroup var signing: SigningOptions
        @OptionGroup var idempotency: IdempotencyOption
        @Argument(help: "The table, CSV or .xlsx.") var file: String
        @Option(help: "The day on which the registry issued them.") var issued: Moment
        @Option(help: "The registry's document, whose hash is recorded.") var document: String
        @OptionGroup var question: Question

        private struct Row {
            let line: Int
            let number: UInt64
            let block: String
            let decision: RegistryDecision
        }

        func run() async throws {
            var signer: Signer = try signing.signer()
            signer.isConfirmed = question.yes
            let hash: Digest = try EACArgument.hash(document)
            let rows = try TableFile.reading(file) { table in
                try NamedTable.rows(of: table, requiring: ["eacs", "number"]).map {
                    try row($0, document: hash)
                }
            }
            var printer = BulkPrinter(
                "anchored", by: "line",
                words: ["anchored": "recorded", "known": "already recorded"],
                isJSON: signing.json)
            printer.total = rows.count
            try await carryOut(
                set: .attesting, files: [hash, .ofTable(at: file)], by: signer, printing: printer
            ) { try await record(rows, $0, &$1) }
        }

        private func record(_ rows: [Row], _ set: SetOperation, _ printer: inout BulkPrinter)
            async throws
        {
            let trading: Trading = try signing.trading()
            if let doubt = rows.lazy.compactMap(\.decision.doubt).first {
                try question.ask("The day of issue is permanent. \(doubt)", mustBeAnswered: true)
            }
            func show(_ row: Row, _ result: BulkResult) {
                let name = "line \(row.line), \(row.decision.range.shortName)"
                printer.show(.integer(Int64(row.line)), called: name, result)
            }
            var open = try await missing(of: rows, set.signer) {
                printer.show(.integer(Int64($0.line)), as: "known")
            }[...]
            while let first = open.first {
                // The checks before signing see only earlier requests. The ledger finds a number
                // that is used twice, unless only one use has a block.
                let alike = open.prefix { $0.block.isEmpty == first.block.isEmpty }
                open.removeFirst(alike.count)
                try await set.submit(
                    each: alike.map { ($0, .init(action: try trading.action(for: $0.decision))) },
                    channel: .csv, isLast: open.isEmpty, report: show)
            }
        }

        /// The rows that an earlier run has not recorded.
        private func missing(of rows: [Row], _ signer: Signer, known: (Row) -> Void) async throws
            -> [Row]
        {
            let awaiting = try await signer.client.all(.certificates(awaiting: signer.account))
            let requests = Dictionary(
                grouping: awaiting.filter { $0.issued == nil }.map(\.range), by: \.series)
            let answered = rows.map(\.decision.range).filter { range in
                !requests[range.series, default: []].contains { $0.intersection(range) != nil }
            }
            let issued = try await IssuedCertificates(
                of: Set(answered.map(\.series)), signer.client)
            return rows.filter { row in
                let isKnown = issued.contains(
                    row.decision.range, firstNumber: row.number, block: row.block)
                if isKnown { known(row) }
                return !isKnown
            }
        }

        private func row(_ row: NamedTable.Row, document: Digest) throws -> Row {
            guard let eacs = EACArgument(argument: row["eacs"] ?? ""),
                let number = try row.whole("number"), number > 0
            else {
                throw RowProblem(
                    line: row.line,
                    message: Phrase(
                        verbatim: "it needs whole MWh, such as EAC104-2026-1..4, and a number"))
            }
            let block = row["block"] ?? ""
            let outcome = RegistryDecision.Outcome.issued(
                firstNumber: number, block: block, day: issued.timestamp, document: document)
            return Row(
                line: row.line, number: number, block: block,
                decision: RegistryDecision(eacs.range, outcome))
        }
    }
}
