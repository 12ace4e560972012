import ArgumentParser
import Client
import LedgerSchema
import Primitives

struct RedemptionCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "redemption", abstract: "Show and list redemptions.",
        subcommands: [Show.self, List.self])

    struct Show: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "show",
            abstract: "Show the statement of a redemption.",
            discussion: "Example: drec redemption show '#1234'")
        @OptionGroup var node: NodeOptions
        @Argument(help: "Its log entry, #1234 or 1234.") var entry: LogIndex

        func run() async throws {
            try await node.display(.redemption(entry))
        }
    }

    struct List: ListCommand {
        typealias Item = RedemptionRecord
        static let configuration = CommandConfiguration(
            commandName: "list",
            abstract: "List redemptions, newest first.",
            discussion: """
                Example: drec redemption list --account A3 --beneficiary "Acme Kenya Ltd" \
                --location KEN --vintage 2021 --redeemed-in 2022
                """)
        @OptionGroup var options: ListOptions
        @OptionGroup var given: DescribedOptions<Self>

        func line(_ item: V1.Redemption) -> String {
            "\(item.entry)  \(item.time)  \(item.account)  \(item.kilowattHours) kWh  "
                + "\(item.ranges.commaSeparated)  for \(item.beneficiary)"
                + item.parts.standingRemark
        }
    }
}
