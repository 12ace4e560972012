import ArgumentParser
import Client
import LedgerSchema
import Primitives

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
