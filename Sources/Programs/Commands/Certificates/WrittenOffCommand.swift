import ArgumentParser
import Client
import LedgerSchema
import Primitives

struct WrittenOffCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "written-off", abstract: "List D-RECs that were written off.",
        subcommands: [List.self])

    struct List: ListCommand {
        typealias Item = RetirementRecord
        static let configuration = CommandConfiguration(
            commandName: "list",
            abstract: "List write-offs, newest first.",
            discussion: """
                Example: drec written-off list --account A2 --reason expired --vintage 2021 \
                --written-off-in 2024
                """)
        @OptionGroup var options: ListOptions
        @OptionGroup var given: DescribedOptions<Self>

        func line(_ item: V1.Retirement) -> String {
            let reason =
                item.registryRetirement.map { "by the registry, as \($0)" } ?? "\(item.reason)"
            return "\(item.entry)  \(item.time)  \(item.account)  \(item.kilowattHours) kWh  "
                + "\(item.ranges.commaSeparated)  \(reason)" + item.parts.standingRemark
        }
    }
}
