import ArgumentParser
import Catalogue
import Client
import Primitives

struct RetirementCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "retirement", abstract: "List D-RECs that were withdrawn without a claim.",
        subcommands: [List.self])

    struct List: ListCommand {
        typealias Item = RetirementRecord
        static let configuration = CommandConfiguration(
            commandName: "list",
            abstract: "List retirements, newest first.",
            discussion: """
                Example: drec retirement list --account A2 --reason expired --vintage 2021 \
                --year 2024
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
