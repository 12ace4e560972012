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
