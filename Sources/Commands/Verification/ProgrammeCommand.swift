import ArgumentParser
import Client
import Intake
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
            let isWanted: ((CanonicalJSON) -> Bool)? = country.map { country in
                { ["", "\(country)"].contains($0.text("country")) }
            }
            try await Listing.show("/v1/programmes", options, where: isWanted) { item in
                let place =
                    [item.text("region"), item.text("country"), "anywhere"]
                    .first { !$0.isEmpty } ?? ""
                return "\(item.text("number"))  \(item.text("code"))  \(place)  "
                    + "\(item.text("registry"))  \(item.text("title"))"
            }
        }
    }

    struct Change: AsyncParsableCommand {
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
        @Argument(help: "The table.") var file: String
        @Option(help: "Only this number; may be repeated.") var only: [UInt64] = []
        @Option(help: "An account that acts for the registry; may be repeated.")
        var registrar: [AccountID] = []
        @Flag(help: "Remove all registrars.") var noRegistrars = false

        func run() async throws {
            guard registrar.isEmpty || !noRegistrars else {
                throw ValidationError("--no-registrars contradicts --registrar")
            }
            let known = try await signing.client.all("/v1/programmes")
            let rows = try ProgrammeTable(file, over: known).programmes
                .filter { only.isEmpty || only.contains($0.number) }
            guard !rows.isEmpty else { throw ValidationError("\(file) has none of these") }
            for row in rows {
                var action = row
                if noRegistrars || !registrar.isEmpty {
                    action.programme.registrars = registrar.map(\.rawValue)
                }
                let receipt = try await signing.submit(.setProgramme(action))
                let event = receipt.event("routeChanged") ?? [:]
                let isPending = PendingCommand.isFuture(event.text("effective"))
                signing.report(
                    receipt,
                    "programme \(row.number) is \(row.programme.code)"
                        + (isPending ? " from \(event.text("effective"))" : ""))
            }
        }
    }
}

/// Programmes as a table has them.
struct ProgrammeTable {
    private(set) var programmes: [ProtoSetProgramme] = []

    /// The names in a node's JSON of the columns that are called differently there.
    private static let members = [
        "max_watts": "maximumWatts", "price_mode": "priceMode",
        "low_micro_per_mwh": "lowMicroPerMegawattHour",
        "high_micro_per_mwh": "highMicroPerMegawattHour",
    ]

    /// - Parameter known: a node's programmes, which supply the registrars and missing columns.
    init(_ path: String, over known: [CanonicalJSON] = []) throws {
        do {
            programmes = try NamedTable.rows(of: TableFile(path: path), requiring: ["number"])
                .map { try ProgrammeTable.action($0, over: known) }
        } catch let problem as RowProblem {
            throw ClientFailure.failed("\(path), \(problem)")
        } catch let error as IntakeError {
            throw ClientFailure.failed("\(error)")
        }
    }

    private static func action(
        _ row: NamedTable.Row, over known: [CanonicalJSON]
    ) throws -> ProtoSetProgramme {
        var action = ProtoSetProgramme()
        action.number = try row.whole("number") ?? 0
        let old = known.first { $0.number("number") == action.number } ?? .null
        func cell(_ name: String) -> String { row[name] ?? old.text(members[name] ?? name) }
        func number(_ name: String) throws -> UInt64 {
            try (row[name] == nil ? UInt64(decimal: cell(name)) : row.whole(name)) ?? 0
        }
        action.programme.registrars = (old["registrars"]?.array ?? []).compactMap {
            AccountID(argument: $0.plainText)?.rawValue
        }
        action.programme.code = cell("code")
        action.programme.title = cell("title")
        action.programme.registry = cell("registry")
        action.programme.country = cell("country")
        action.programme.region = cell("region")
        action.programme.maxWatts = try number("max_watts")
        action.programme.attested =
            try row["attested"] == nil
            ? old["attested"] == true : row.value("attested", TypedValue.flag) ?? false
        action.programme.priceMode = try Choice.named(cell("price_mode"), "price_mode")
        action.programme.cadence = try Choice.named(cell("cadence"), "cadence")
        action.programme.currency = cell("currency")
        action.programme.lowMicroPerMwh = try number("low_micro_per_mwh")
        action.programme.highMicroPerMwh = try number("high_micro_per_mwh")
        action.programme.source = cell("source")
        return action
    }
}
