import ArgumentParser
import Catalogue
import Client
import Primitives

struct RetirementCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "retirement", abstract: "List D-RECs that were withdrawn without a claim.",
        subcommands: [List.self])

    struct List: ListVerb {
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

        func line(_ item: CanonicalJSON) -> String {
            let registry = item.text("registryRetirement")
            return "#\(item.text("entry"))  \(item.text("time"))  \(item.text("account"))  "
                + "\(item.text("kilowattHours")) kWh  \(item.text("ranges"))  "
                + (registry.isEmpty ? item.text("reason") : "by the registry, as \(registry)")
                + item.standingRemark
        }
    }
}
