import ArgumentParser
import Client
import Intake
import Ledger
import Primitives
import Wire

struct ProgrammeCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "programme", abstract: "Certificate programmes of registries.",
        subcommands: [List.self, Change.self])

    struct List: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "list",
            abstract: "List programmes.",
            discussion: "Example: drec programme list --country USA")
        @OptionGroup var options: ListOptions
        @Option(help: "Only programmes that accept energy from this country, such as USA.")
        var country: CountryCode?

        func run() async throws {
            let isWanted: ((V1.Programme) -> Bool)? = country.map { country in
                { $0.country == nil || $0.country == country }
            }
            try await Listing.show(.programmes, options, where: isWanted) { item in
                let area = item.region ?? item.country?.description ?? "anywhere"
                return "\(item.number)  \(item.code)  \(area)  \(item.registry)  \(item.title)"
            }
        }
    }

    struct Change: OperationCommand {
        static let configuration = CommandConfiguration(
            commandName: "set", abstract: "Set programmes from a table, as the initiative.",
            discussion: """
                The table's columns are those of Genesis/programmes.csv, which has the ones that \
                are known. A programme keeps its registrars unless you name others, and its terms \
                for every column that the table lacks.

                Example: drec programme set Genesis/programmes.csv --only 3 --registrar A6 \
                --key initiative.key --account A1
                """)
        @OptionGroup var signing: SigningOptions
        @OptionGroup var idempotency: IdempotencyOption
        @Argument(help: "The table.") var file: String
        @Option(help: "Only this number; may be repeated.") var only: [UInt64] = []
        @Option(help: "An account that acts for the registry; may be repeated.")
        var registrar: [AccountID] = []
        @Flag(help: "Remove all registrars.") var noRegistrars = false

        func run() async throws {
            guard registrar.isEmpty || !noRegistrars else {
                throw ValidationError("--no-registrars contradicts --registrar")
            }
            let (receipts, refusals) = try await carryOut(
                each: .admin, files: [.ofTable(at: file)], actions)
            for receipt in receipts {
                guard case .setProgramme(let row) = receipt.action else { continue }
                let sentence: String = receipt.sentence { (event: V1.RouteChanged) in
                    "programme \(row.number) is \(row.programme.code)"
                        + (event.effective > WallClock.command.now
                            ? " from \(event.effective)" : "")
                }
                signing.report(receipt, sentence)
                if receipt.proposal != nil { await signing.showBallot(receipt.index) }
            }
            try requireNone(refusals.map(\.1))
        }

        private func actions() async throws -> [ProtoTransactionBody.OneOf_Action] {
            let known = try await signing.client.all(.programmes)
            let rows = try ProgrammeTable(file, over: known).programmes
                .filter { only.isEmpty || only.contains($0.number) }
            guard !rows.isEmpty else { throw ValidationError("\(file) has none of these") }
            return rows.map { row in
                var action = row
                if noRegistrars || !registrar.isEmpty {
                    action.programme.registrars = registrar.map(\.rawValue)
                }
                return .setProgramme(action)
            }
        }
    }
}

/// Programmes as a table has them.
struct ProgrammeTable {
    private(set) var programmes: [ProtoSetProgramme] = []

    /// - Parameter known: a node's programmes, which supply the registrars and missing columns.
    init(_ path: String, over known: [V1.Programme] = []) throws {
        programmes = try TableFile.reading(path) { table in
            try NamedTable.rows(of: table, requiring: ["number"])
                .map { try ProgrammeTable.action($0, over: known) }
        }
    }

    private static func action(
        _ row: NamedTable.Row, over known: [V1.Programme]
    ) throws -> ProtoSetProgramme {
        var action = ProtoSetProgramme()
        action.number = try row.whole("number") ?? 0
        let old = known.first { $0.number == action.number }
        func text(_ column: String, _ old: Any?) -> String { row[column] ?? "\(old, default: "")" }
        func number(_ column: String, _ old: UInt64?) throws -> UInt64 {
            try (row[column] == nil ? old : row.whole(column)) ?? 0
        }
        func flag(_ column: String, _ old: Bool?) throws -> Bool {
            try (row[column] == nil ? old : row.value(column, TypedValue.flag)) ?? false
        }
        var terms = action.programme
        terms.registrars = old?.registrars.map(\.rawValue) ?? []
        terms.code = text("code", old?.code)
        terms.title = text("title", old?.title)
        terms.registry = text("registry", old?.registry)
        terms.country = text("country", old?.country)
        terms.region = text("region", old?.region)
        terms.maxWatts = try number("max_watts", old?.maximumWatts)
        terms.attested = try flag("attested", old?.attested)
        terms.priceMode = try Choice.named(text("price_mode", old?.priceMode), "price_mode")
        terms.cadence = try Choice.named(text("cadence", old?.cadence), "cadence")
        terms.currency = text("currency", old?.currency)
        terms.lowMicroPerMwh = try number("low_micro_per_mwh", old?.lowMicroPerMegawattHour)
        terms.highMicroPerMwh = try number("high_micro_per_mwh", old?.highMicroPerMegawattHour)
        terms.source = text("source", old?.source)
        action.programme = terms
        return action
    }
}
