import ArgumentParser
import Client
import LedgerSchema
import Primitives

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
