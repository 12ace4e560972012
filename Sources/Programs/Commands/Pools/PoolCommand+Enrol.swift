import ArgumentParser
import Client
import Intake
import Ledger
import Primitives

extension PoolCommand {
    struct Enrol: OperationCommand {
        static let configuration = CommandConfiguration(
            commandName: "enrol",
            abstract: "Open pools for a table of facilities, and assign their devices.",
            discussion: """
                Columns: device (your name of it, or its number), facility (the registry's name) \
                and optionally region. Rows with the same facility share a pool. A bad row \
                never stops the others, and running it again does only what is missing. Devices \
                outside their region, or in another pool, need --yes.

                Example: drec pool enrol rooftops.csv --programme 3 --region US-NJ \
                --from 2026-06-01 --key developer.key --account A2
                """)
        @OptionGroup var signing: SigningOptions
        @OptionGroup var idempotency: IdempotencyOption
        @Argument(help: "The table, CSV or .xlsx.") var file: String
        @Option(help: "The programme's number; drec programme list has them.") var programme: UInt64
        @Option(help: "ISO 3166-2, such as US-NJ, for rows that name none.") var region = ""
        @Option(help: "Start date, YYYY-MM-DD.") var from: LocalMoment
        @Option(help: "The facilities' country, if the programme has none.") var country:
            CountryCode?
        @Flag(help: "Let attestors check each reading, though the programme does not ask it.")
        var attested: Bool = false
        @OptionGroup var zone: TimeZoneOption
        @OptionGroup var question: Question

        func run() async throws {
            let start = try zone.timestamp(from, "--from")
            var enrolment = try TableFile.reading(file) {
                try Enrolment($0, programme: programme, region: region, from: start)
            }
            enrolment.country = country
            enrolment.isAttested = attested
            var printer = BulkPrinter(
                "enrolled", by: "line", words: ["known": "already enrolled"], isJSON: signing.json)
            printer.total = enrolment.rows.count
            try await signing.withSigner(confirmed: question.yes) { signer in
                try await carryOut(
                    set: .devices, files: [.ofTable(at: file)], by: signer, printing: printer
                ) { set, printer in
                    try await enrolment.run(in: set) { row, outcome in
                        let (line, device) = (CanonicalJSON.integer(Int64(row.line)), row.device)
                        switch outcome {
                        case .enrolled(let project, let entry):
                            printer.show(
                                line, as: "enrolled",
                                [
                                    "device": .string(device), "project": .string("\(project)"),
                                    "entry": .unsigned(entry.rawValue),
                                ])
                        case .known(let project):
                            printer.show(
                                line, as: "known",
                                ["device": .string(device), "project": .string("\(project)")])
                        case .refused(let reason):
                            printer.show(
                                line, called: "line \(row.line), \(device)", .refused(reason))
                        }
                    }
                }
            }
        }
    }
}
