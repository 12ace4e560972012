import ArgumentParser
import Client
import LedgerSchema
import Primitives

struct LotCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "lot", abstract: "List runs of D-RECs with one owner and one status.",
        subcommands: [List.self])

    struct List: ListCommand {
        typealias Item = LotRecord
        static let configuration = CommandConfiguration(
            commandName: "list",
            abstract: "List lots in the order of their serials.",
            discussion: """
                Example: drec lot list --owner A3 --status active --vintage 2021 --country KEN \
                --device-type rooftop --off-taker school
                """)
        @OptionGroup var options: ListOptions
        @OptionGroup var given: DescribedOptions<Self>

        func line(_ item: V1.Lot) -> String {
            "\(item.range)  \(item.kilowattHours) kWh  \(item.owner)  "
                + "\(Term.word(for: "\(item.status)"))  "
                + "(entry \(item.entry))" + item.parts.standingRemark
        }
    }
}

struct PoolCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "pool", abstract: "Show pools, and open and fill attested ones.",
        subcommands: [Show.self, List.self, Open.self, Assign.self, Enrol.self])

    struct Show: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "show",
            abstract: "Show a pool.", discussion: "Example: drec pool show P101")
        @OptionGroup var node: NodeOptions
        @Argument(help: "The pool.") var id: PoolID

        func run() async throws {
            try await ShowCommand.show("\(id)", node)
        }
    }

    struct List: ListCommand {
        typealias Item = PoolRecord
        static let configuration = CommandConfiguration(
            commandName: "list",
            abstract: "List pools with their issued D-RECs and open Wh by year.",
            discussion: "Example: drec pool list --owner A4 --country KEN --vintage 2021")
        @OptionGroup var options: ListOptions
        @OptionGroup var given: DescribedOptions<Self>

        func line(_ item: V1.Project) -> String {
            let series = item.series.map { series in
                var parts = [(series.issuedWattHours / WattHours.perDREC).counted("D-REC")]
                if let frozen = series.frozenKilowattHours, frozen > 0 {
                    parts.append("\(frozen) of them frozen")
                }
                if let withdrawn = series.withdrawnKilowattHours, withdrawn > 0 {
                    parts.append("\(withdrawn) of them withdrawn")
                }
                return "\(series.vintage): \(parts.commaSeparated), \(series.openWattHours) Wh open"
            }
            return "\(item.id)  \(item.owner)  \(item.country)  "
                + series.joined(separator: "; ") + (item.grade.map { "  \($0)" } ?? "")
        }
    }
}

struct TransactionCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "transaction", abstract: "Show and list final transactions.",
        subcommands: [Show.self, List.self])

    struct Show: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "show",
            abstract: "Show a transaction and what it did.",
            discussion: "Example: drec transaction show '#1234'")
        @OptionGroup var node: NodeOptions
        @Argument(help: "Its log entry, #1234 or 1234.") var entry: LogIndex

        func run() async throws {
            try await ShowCommand.show("\(entry)", node)
        }
    }

    struct List: ListCommand {
        typealias Item = TransactionRecord
        static let configuration = CommandConfiguration(
            commandName: "list",
            abstract: "List transactions, newest first.",
            discussion: """
                Example: drec transaction list --account A3 --action trade --limit 20
                """)
        @OptionGroup var options: ListOptions
        @OptionGroup var given: DescribedOptions<Self>

        func line(_ item: V1.Transaction) -> String {
            let action =
                if case .unknown(let name) = item.action { name } else {
                    "\(item.action.name, default: "")"
                }
            return "\(item.entry)  \(item.time)  \(item.account)  \(action)  \(item.id)"
        }

        func list(of query: inout ListQuery<Item>) -> ListResource<V1.Transaction> {
            list(of: &query, below: .transactionAccount)
        }
    }
}

struct BlockCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "block", abstract: "List final blocks.", subcommands: [List.self])

    struct List: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "list",
            abstract: "List blocks, newest first.",
            discussion: "Example: drec block list --limit 20")
        @OptionGroup var options: ListOptions

        func run() async throws {
            try await Listing.show(.blocks(), options) { item in
                "\(item.height)  \(item.time)  \(item.transactionCount.counted("transaction"))  "
                    + item.hash.hex
            }
        }
    }
}
